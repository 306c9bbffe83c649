package sys.storage.raft.server.process.host;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.stream.Stream;

/** Makes a command's arguments and output UTF-8 without a locale, and notices lost output. */
public final class StandardStreams {

  /** Java puts this character where it could not decode an argument. */
  private static final char REPLACEMENT = 0xfffd;

  private StandardStreams() {}

  public static PrintWriter out() {
    return new PrintWriter(System.out, true, UTF_8);
  }

  public static PrintWriter err() {
    return new PrintWriter(System.err, true, UTF_8);
  }

  /** Returns the exit code of a command, which has failed if any of its output was lost. */
  public static int exitCode(int ofCommand, PrintWriter out) {
    if ((out.checkError() || System.out.checkError()) && ofCommand == 0) {
      System.err.println("Error: the output was closed or is full");
      return 1;
    }
    return ofCommand;
  }

  /** Decodes the arguments again from their bytes, if the locale has damaged any. */
  public static String[] arguments(String[] decoded) {
    if (Stream.of(decoded).allMatch(it -> it.indexOf(REPLACEMENT) < 0)) {
      return decoded;
    }
    try {
      List<String> words = Relaunch.commandLine("self");
      return words.subList(Math.max(0, words.size() - decoded.length), words.size()).stream()
          .map(it -> new String(it.getBytes(ISO_8859_1), UTF_8))
          .toArray(String[]::new);
    } catch (IOException _) {
      return decoded; // Only Linux shows the bytes. The command then asks for escapes.
    }
  }
}

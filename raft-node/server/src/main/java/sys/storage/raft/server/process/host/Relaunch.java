package sys.storage.raft.server.process.host;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static sys.storage.raft.server.process.host.CLibrary.function;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Replaces this JVM by one with further options, on Linux. A running JVM cannot change its maximum
 * heap or its number of processors, and the image has no shell that could compute them first.
 * {@code execv} keeps the process ID, the environment and the standard streams, so whoever started
 * the process notices nothing.
 */
public final class Relaunch {

  private static final int STDERR = 2;
  private static final int F_SETFD = 2;
  private static final int FD_CLOEXEC = 1;

  private Relaunch() {}

  /**
   * Never returns normally.
   *
   * @throws IOException if the JVM cannot be replaced. It can then keep running
   */
  public static void with(List<String> options, Class<?> main) throws IOException {
    List<String> words = commandLine("self");
    int position = words.indexOf(main.getName());
    if (position < 0) {
      throw new IOException("the command line does not name " + main.getName());
    }
    words.addAll(
        position, options.stream().map(it -> new String(it.getBytes(UTF_8), ISO_8859_1)).toList());
    execute(words);
  }

  /** Returns the words of a process with one character for each byte, whatever the locale is. */
  static List<String> commandLine(String process) throws IOException {
    String line = Files.readString(Path.of("/proc", process, "cmdline"), ISO_8859_1);
    var words = new ArrayList<>(List.of(line.split("\0", -1)));
    words.removeLast(); // The last word also ends with a zero.
    return words;
  }

  /** Replaces this JVM by one with that command line. Never returns normally. */
  static void execute(List<String> words) throws IOException {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment arguments = arena.allocate(ADDRESS, words.size() + 1L);
      for (int i = 0; i < words.size(); i++) {
        arguments.setAtIndex(ADDRESS, i, arena.allocateFrom(words.get(i), ISO_8859_1));
      }
      closeOnExec();
      String java = System.getProperty("java.home") + "/bin/java";
      MethodHandle execv = function("execv", FunctionDescriptor.of(JAVA_INT, ADDRESS, ADDRESS));
      int _ = (int) execv.invokeExact(arena.allocateFrom(java), arguments);
    } catch (Throwable e) { // A method handle declares no narrower type.
      throw new IOException(e);
    }
    throw new IOException("the system refuses to execute java");
  }

  /**
   * The new JVM opens the jars again, and an agent such as JMX must find its port free. Other files
   * stay open, because a flag may name an inherited one, such as {@code /dev/fd/63}.
   */
  private static void closeOnExec() throws Throwable {
    MethodHandle fcntl =
        function(
            "fcntl",
            FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT),
            Linker.Option.firstVariadicArg(2));
    try (var files = Files.newDirectoryStream(Path.of("/proc/self/fd"))) {
      for (Path file : files) {
        int descriptor = Integer.parseInt(String.valueOf(file.getFileName()));
        if (descriptor > STDERR && isSocketOrJar(file)) {
          int _ = (int) fcntl.invokeExact(descriptor, F_SETFD, FD_CLOEXEC);
        }
      }
    }
  }

  private static boolean isSocketOrJar(Path descriptor) throws IOException {
    try {
      String target = Files.readSymbolicLink(descriptor).toString();
      return target.startsWith("socket:") || target.endsWith(".jar");
    } catch (NoSuchFileException _) {
      return false; // Another thread has closed it.
    }
  }
}

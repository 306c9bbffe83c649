package sys.storage.raft.server.process.host;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Interprets the image's {@code /usr/bin/raft-node}, in place of a shell. It runs the last line of
 * that file with the caller's arguments. Only {@code health} and {@code idle} run in this small
 * JVM.
 */
public final class ImageCommand {
  private ImageCommand() {}

  /**
   * @param arguments the path of the file, and then the caller's arguments
   */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    if (arguments.length == 2 && arguments[1].equals("idle")) {
      // kubectl raft runs its command in such a pod, which must end even if the plugin is killed.
      Thread.sleep(Duration.ofHours(6));
      return;
    }
    if (arguments.length == 2 && arguments[1].equals("health")) {
      // Docker gives a health check the container's variables, but not its flags.
      List<String> member = Relaunch.commandLine("1");
      String address = setting(member, "--bind-address", "RAFT_BIND_ADDRESS", "0.0.0.0");
      String port = setting(member, "--client-port", "RAFT_CLIENT_PORT", "8080");
      PrintWriter out = StandardStreams.out();
      System.exit(
          StandardStreams.exitCode(HealthCheck.run(address, Integer.parseInt(port), out), out));
    }
    var words =
        new ArrayList<>(
            List.of(Files.readAllLines(Path.of(arguments[0])).getLast().split(" ", -1)));
    List<String> own = Relaunch.commandLine("self");
    words.addAll(own.subList(own.size() - arguments.length + 1, own.size()));
    Relaunch.execute(words);
  }

  private static String setting(
      List<String> words, String flag, String variable, String byDefault) {
    for (int i = 1; i < words.size(); i++) {
      if (words.get(i - 1).equals(flag)) {
        return words.get(i);
      }
      if (words.get(i).startsWith(flag.concat("="))) {
        return words.get(i).substring(flag.length() + 1);
      }
    }
    String value = System.getenv(variable);
    // A Service or a link that is named raft-client sets RAFT_CLIENT_PORT to a URL.
    return value == null || value.isEmpty() || value.contains("://") ? byDefault : value;
  }
}

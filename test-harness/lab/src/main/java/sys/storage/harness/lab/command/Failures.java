package sys.storage.harness.lab.command;

import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.io.UncheckedIOException;
import picocli.CommandLine;
import picocli.CommandLine.IExecutionExceptionHandler;
import picocli.CommandLine.ParseResult;
import sys.storage.harness.testbed.laboratory.LaboratoryException;

/** Reports an expected failure in one sentence. Only an unexpected one gets a stack trace. */
final class Failures implements IExecutionExceptionHandler {

  @Override
  public int handleExecutionException(Exception e, CommandLine line, ParseResult result)
      throws Exception {
    String sentence =
        switch (e) {
          case LaboratoryException known -> String.valueOf(known.getMessage());
          case UncheckedIOException known -> known.getMessage() + ": " + known.getCause();
          case IOException known -> String.valueOf(known);
          case KubernetesClientException known -> kubernetes(known);
          case Exception unknown -> throw unknown;
        };
    line.getErr().println(line.getColorScheme().errorText("lab: " + sentence));
    return LabCommand.UNAVAILABLE;
  }

  /** Reports the root cause, because the outer exceptions say only that a request failed. */
  private static String kubernetes(KubernetesClientException e) {
    // The exception's own message repeats the whole status as a dump of Java objects.
    if (e.getStatus() != null && e.getStatus().getMessage() != null) {
      return "the Kubernetes API refused the request: " + e.getStatus().getMessage();
    }
    if (e.getCause() == null) {
      return "the request to the Kubernetes API failed: " + e.getMessage();
    }
    Throwable root = e;
    while (root.getCause() != null) {
      root = root.getCause();
    }
    return "the request to the Kubernetes API failed (%s): %s".formatted(root, e.getMessage());
  }
}

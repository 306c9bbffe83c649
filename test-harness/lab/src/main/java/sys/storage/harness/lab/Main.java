package sys.storage.harness.lab;

import sys.storage.harness.lab.command.LabCommand;

/** The entry point of {@code bin/lab}. */
public final class Main {

  private Main() {}

  public static void main(String[] arguments) {
    System.exit(LabCommand.execute(arguments));
  }
}

package sys.storage.harness.lab.demo;

import java.nio.file.Path;
import sys.storage.harness.testbed.load.LoadOptions;

/**
 * The options of the demo.
 *
 * @param resource the manifest of the RaftCluster to create
 * @param name the name of that RaftCluster
 * @param history the file that the history is written to
 * @param load the load that runs throughout the demo
 */
public record DemoOptions(
    Path resource, String namespace, String name, Path history, LoadOptions load) {}

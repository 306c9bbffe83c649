package sys.storage.harness.lab.reproduction;

import java.nio.file.Path;
import java.util.Optional;

/**
 * The options of a bug reproduction.
 *
 * @param runs the number of runs, at least 1; each has an unsafe part and a control
 * @param directory where histories and reports are written
 * @param leftOut the name of a step whose action is skipped; the bug must then not be reproduced
 */
public record ReproductionOptions(
    Bug bug, int runs, String namespace, Path directory, Optional<String> leftOut) {}

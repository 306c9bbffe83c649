package sys.storage.harness.testbed.laboratory;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import sys.storage.harness.kubernetes.machine.DirectoryLock;

/**
 * The directory that holds all files of one laboratory: pid files, logs, the kubeconfig and the
 * pods' data. The lock file marks a directory as a laboratory's, and no other directory is ever
 * emptied.
 */
public record LabHome(Path directory) {

  private static final String USER = "laboratory command";

  public LabHome {
    directory = directory.toAbsolutePath().normalize();
  }

  /** Returns the directory for the embedded control plane's volumes, pod logs and kubeconfig. */
  Path controlPlaneData() {
    return directory.resolve("kubernetes");
  }

  /** Returns the kubeconfig file, which the control plane writes once it is serving. */
  public Path kubeconfig() {
    return controlPlaneData().resolve("kubeconfig");
  }

  void removeKubeconfig() {
    try {
      Files.deleteIfExists(kubeconfig());
    } catch (IOException e) {
      throw new UncheckedIOException("cannot remove " + kubeconfig(), e);
    }
  }

  /**
   * Creates the directory if necessary, and locks out all other commands until the lock is closed
   * or this process exits.
   *
   * @throws LaboratoryException if another command holds the lock, or the directory contains
   *     unrelated files
   */
  public DirectoryLock lock() {
    create();
    try {
      return DirectoryLock.take(directory, USER);
    } catch (IOException e) {
      throw new LaboratoryException(String.valueOf(e.getMessage()), e);
    }
  }

  /** Creates the directory if it does not exist. */
  public void create() {
    if (isForeign()) {
      throw foreign();
    }
    try {
      Files.createDirectories(directory);
      Path mark = directory.resolve(DirectoryLock.FILE);
      if (!Files.exists(mark)) {
        Files.createFile(mark);
      }
    } catch (IOException e) {
      throw new LaboratoryException(
          "cannot create %s: %s; choose another directory with --home".formatted(directory, e), e);
    }
  }

  public boolean exists() {
    return Files.isDirectory(directory);
  }

  /** Returns whether the directory contains files of a laboratory, running or not. */
  boolean isUsed() {
    return exists() && !isForeign() && !contents().isEmpty();
  }

  /** Removes all contents except the lock file. */
  void clear() {
    contents().forEach(LabHome::removeTree);
  }

  /** Removes the directory and all its contents. */
  public void remove() {
    if (!exists()) {
      return;
    }
    if (isForeign()) {
      throw foreign();
    }
    removeTree(directory);
  }

  /**
   * Returns whether the directory looks as if it was removed while a laboratory was running, and
   * the pods then recreated parts of it. Such a directory belongs to the laboratory only if the
   * laboratory is still running.
   */
  public boolean isRemnant() {
    if (!isForeign() || !contents().equals(List.of(controlPlaneData()))) {
      return false;
    }
    try (Stream<Path> listed = Files.list(controlPlaneData())) {
      return listed.allMatch(path -> path.endsWith("node") || path.endsWith("volumes"));
    } catch (IOException e) {
      return false; // It is being removed right now, or is not a directory.
    }
  }

  /** Removes what {@link #isRemnant} has found. */
  public void removeRemnant() {
    if (isRemnant()) {
      removeTree(directory);
    }
  }

  private boolean isForeign() {
    return exists()
        && !Files.exists(directory.resolve(DirectoryLock.FILE))
        && !contents().isEmpty();
  }

  private LaboratoryException foreign() {
    return new LaboratoryException(
        "%s contains files that do not belong to a laboratory: choose another directory with --home"
            .formatted(directory));
  }

  private List<Path> contents() {
    try (Stream<Path> listed = Files.list(directory)) {
      return listed.filter(path -> !path.endsWith(DirectoryLock.FILE)).toList();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot list " + directory, e);
    }
  }

  private static void removeTree(Path tree) {
    try (Stream<Path> walk = Files.walk(tree)) {
      for (Path path : walk.sorted(Comparator.reverseOrder()).toList()) {
        Files.deleteIfExists(path);
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot remove " + tree, e);
    }
  }
}

package sys.storage.raft.disk;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.util.stream.Stream;

/** Describes I/O errors. The message of many JDK exceptions is only the name of the file. */
public final class DiskTrouble {

  private DiskTrouble() {}

  /** Returns the file, if known, and the reason for the failure, in the style of a shell error. */
  public static String of(IOException failure) {
    return switch (failure) {
      case FileSystemException file when file.getReason() == null && file.getFile() != null ->
          file.getFile() + ": " + reason(file);
      case FileSystemException file -> String.valueOf(file.getMessage());
      case CorruptionException damage -> String.valueOf(damage.getMessage());
      default ->
          failure.getClass() == IOException.class
              ? String.valueOf(failure.getMessage())
              : failure.toString();
    };
  }

  private static String reason(FileSystemException failure) {
    return switch (failure) {
      case NoSuchFileException _ -> "no such file or directory";
      case AccessDeniedException _ -> "permission denied";
      case FileAlreadyExistsException _ -> "it exists already";
      case NotDirectoryException _ -> "not a directory";
      case DirectoryNotEmptyException _ -> "directory not empty";
      default -> failure.getClass().getSimpleName();
    };
  }

  /** Whether an operation has failed for lack of blocks, inodes or quota. */
  public static boolean isNoSpace(IOException failure) {
    String message = String.valueOf(failure.getMessage());
    return Stream.of("No space left on device", "quota exceeded", "Quota exceeded")
        .anyMatch(message::contains);
  }
}

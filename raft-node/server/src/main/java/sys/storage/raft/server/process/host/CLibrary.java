package sys.storage.raft.server.process.host;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.invoke.MethodHandle;

/** Finds the system calls for which the JDK has no API. */
final class CLibrary {
  private CLibrary() {}

  @SuppressWarnings("restricted") // jvm.options enables native access.
  static MethodHandle function(
      String name, FunctionDescriptor signature, Linker.Option... options) {
    Linker linker = Linker.nativeLinker();
    return linker.downcallHandle(linker.defaultLookup().findOrThrow(name), signature, options);
  }
}

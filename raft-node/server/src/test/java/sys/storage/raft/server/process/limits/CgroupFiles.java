package sys.storage.raft.server.process.limits;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A directory that stands for {@code /proc/self}, and also holds the mounts. */
record CgroupFiles(Path directory) {

  CgroupFiles v2(String group) throws IOException {
    return write("cgroup", "0::" + group).write("mountinfo", mount("/", "v2", "cgroup2"));
  }

  /** As on most machines with v1, there is also a hierarchy of v2 without controllers. */
  CgroupFiles v1(String group, String root) throws IOException {
    return write(
            "cgroup", "0::/\n8:pids:G\n4:memory:G\n3:cpuset:/\n1:cpu,cpuacct:G".replace("G", group))
        .write(
            "mountinfo",
            String.join(
                "\n",
                mount("/", "v2", "cgroup2"),
                mount("/", "cpuset", "cgroup"),
                mount(root, "cpu,cpuacct", "cgroup"),
                mount(root, "memory", "cgroup"),
                mount(root, "pids", "cgroup")));
  }

  CgroupFiles write(String name, Object value) throws IOException {
    Files.createDirectories(directory.resolve(name).resolve("..").normalize());
    Files.writeString(directory.resolve(name), value + "\n");
    return this;
  }

  CgroupLimits limits() {
    return new Cgroup(directory).limits();
  }

  private String mount(String root, String name, String type) {
    String point = directory.resolve(name).toString().replace(" ", "\\040");
    return "40 36 0:36 %s %s rw shared:9 - %s cgroup rw,%s".formatted(root, point, type, name);
  }
}

// A library for LD_PRELOAD that lets a test without root hang a file system.
// It appends each path that the process opens or examines to the file $TOUCHED, while that exists.
// While the symbolic link $HANGING exists, each such call for a path below its target waits.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <fcntl.h>
#include <limits.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#define REAL(name) ((typeof(&name)) dlsym(RTLD_NEXT, #name))

static void touch(const char *path) {
  int list = syscall(SYS_openat, AT_FDCWD, getenv("TOUCHED"), O_WRONLY | O_APPEND);
  if (list >= 0) {
    dprintf(list, "%s\n", path);
    close(list);
  }
  char prefix[PATH_MAX];
  ssize_t length;
  while ((length = readlink(getenv("HANGING"), prefix, sizeof prefix)) > 0 && strncmp(path, prefix, length) == 0) {
    usleep(20000);
  }
}

int open64(const char *path, int flags, ...) {
  va_list rest;
  va_start(rest, flags);
  int mode = flags & O_CREAT ? va_arg(rest, int) : 0;
  va_end(rest);
  touch(path);
  return REAL(open64)(path, flags, mode);
}

int open(const char *path, int flags, ...) __attribute__((alias("open64")));

int statx(int directory, const char *path, int flags, unsigned mask, struct statx *result) {
  touch(path);
  return REAL(statx)(directory, path, flags, mask, result);
}

int access(const char *path, int mode) {
  touch(path);
  return REAL(access)(path, mode);
}

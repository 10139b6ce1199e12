/*
 * A library for LD_PRELOAD that appends each change of a file in $DISK_FOLDER to $DISK_TRACE.
 * DiskTrace reads the result. While the file $DISK_SHORTAGES exists, the disk is sometimes full.
 */
#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <unistd.h>

enum { MAX_WRITES_BETWEEN_SHORTAGES = 200, COUNTERS = 1021, MAX_FAILED_WRITES = 3 };

static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
static const char *folder, *shortages;
static int trace, failures_left;
static unsigned seed;

__attribute__((constructor)) static void start(void) {
  folder = getenv("DISK_FOLDER");
  shortages = getenv("DISK_SHORTAGES");
  seed = strtoul(getenv("DISK_SEED"), NULL, 10);
  trace = open(getenv("DISK_TRACE"), O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0600);
}

/* Returns a file's name in the folder, or NULL. SQLite rebuilds its -shm file after a crash. */
static const char *name_of(const char *path) {
  if (!folder || strncmp(path, folder, strlen(folder)) != 0) return NULL;
  const char *rest = path + strlen(folder);
  return *rest == 0 ? "." : *rest != '/' || strstr(rest, "-shm") ? NULL : rest + 1;
}

static const char *name_of_descriptor(int fd, char path[PATH_MAX]) {
  char link[32];
  snprintf(link, sizeof link, "/proc/self/fd/%d", fd);
  ssize_t length = readlink(link, path, PATH_MAX - 1);
  path[length < 0 ? 0 : length] = 0;
  return name_of(path);
}

static void record(const char *kind, const char *name, long number, const void *data, size_t size) {
  char line[PATH_MAX + 64];
  size_t length = snprintf(line, sizeof line, "%s %ld %zu %s\n", kind, number, size, name);
  struct iovec parts[] = {{line, length}, {(void *) data, size}};
  if (writev(trace, parts, 2) != (ssize_t) (length + size)) abort();
}

/* Counts the writes of each file separately, so that every busy file meets a shortage. */
static int is_shortage_due(const char *name) {
  static int writes_left[COUNTERS];
  unsigned hash = 0;
  while (*name) hash = 31 * hash + *name++;
  int *left = &writes_left[hash % COUNTERS];
  if (*left == 0) *left = 1 + rand_r(&seed) % MAX_WRITES_BETWEEN_SHORTAGES;
  return --*left == 0;
}

ssize_t pwrite64(int fd, const void *data, size_t size, off64_t offset) {
  char path[PATH_MAX];
  const char *name = name_of_descriptor(fd, path);
  if (!name) return syscall(SYS_pwrite64, fd, data, size, offset);
  pthread_mutex_lock(&mutex);
  ssize_t written = -1;
  if (failures_left > 0) {
    failures_left--;
    record("FULL", name, offset, NULL, 0);
    errno = ENOSPC;
  } else {
    if (access(shortages, F_OK) == 0 && is_shortage_due(name)) {
      failures_left = 1 + rand_r(&seed) % MAX_FAILED_WRITES;
      size = (size + 1) / 2;
    }
    written = syscall(SYS_pwrite64, fd, data, size, offset);
    if (written > 0) record("WRITE", name, offset, data, written);
  }
  pthread_mutex_unlock(&mutex);
  return written;
}

ssize_t pwrite(int fd, const void *data, size_t size, off_t offset) {
  return pwrite64(fd, data, size, offset);
}

int ftruncate64(int fd, off64_t length) {
  char path[PATH_MAX];
  const char *name = name_of_descriptor(fd, path);
  if (name) record("TRUNCATE", name, length, NULL, 0);
  return syscall(SYS_ftruncate, fd, length);
}

int ftruncate(int fd, off_t length) { return ftruncate64(fd, length); }

int fsync(int fd) {
  char path[PATH_MAX];
  const char *name = name_of_descriptor(fd, path);
  if (!name) return syscall(SYS_fsync, fd);
  record("SYNC", name, 0, NULL, 0);
  return 0;
}

int fdatasync(int fd) { return fsync(fd); }

int unlink(const char *path) {
  if (name_of(path)) record("DELETE", name_of(path), 0, NULL, 0);
  return unlinkat(AT_FDCWD, path, 0);
}

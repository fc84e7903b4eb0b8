/*
 * A block device in memory that is as slow as a network volume, and whose power can be cut.
 *
 * It serves one file by the kernel's FUSE protocol, and puts a loop device on that file. Any number of requests can be in
 * flight, and a write that has been answered is durable. Each line of the standard input gets one line in reply:
 *
 *   attach                            the path of a new loop device, which lasts while any process has it open
 *   speed LATENCY_US BYTES REQUESTS   the time of a request, and the limits for a second; 0: none
 *   cut                               the attached device fails from now on, and its next write is torn
 *   count                             the bytes and the number of all writes so far
 *
 * It ends with its input.  Arguments: SIZE_BYTES, and the folder below which volumes are mounted.
 */
#define _GNU_SOURCE
#include <err.h>
#include <errno.h>
#include <fcntl.h>
#include <linux/fuse.h>
#include <linux/loop.h>
#include <mntent.h>
#include <poll.h>
#include <pthread.h>
#include <sched.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/mman.h>
#include <sys/mount.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/uio.h>
#include <unistd.h>

#include "clock.h"

enum { SECTOR_BYTES = 512, BLOCK_BYTES = 4096, MAX_REQUEST_BYTES = 256 * 1024, MAX_IN_FLIGHT = 256 };
/* A device that was idle may exceed its limits by what they allow in this time. */
static const int64_t CREDIT_NS = SECOND_NS / 20;
/* After a cut, requests hang for this long before they fail: the machine would not see an error. */
static const int64_t HANG_NS = SECOND_NS / 5;

/* A read or write that is done, and waits for its time. */
struct reply {
  int64_t due_ns;
  uint64_t unique;
  int error;
  /* Of a read; nullptr for a write. */
  const char *data;
  uint32_t bytes;
};

static int fuse;
static char *contents;
static uint64_t size_bytes;
static _Atomic int64_t latency_ns, bytes_per_second, requests_per_second, cut_ns, written_bytes, writes;
/* The number of cuts. It is the handle of a file that is opened, so earlier attachments stay dead. */
static _Atomic uint64_t generation;
static struct reply replies[MAX_IN_FLIGHT];
static uint64_t replies_sent, replies_queued;

static void send_reply(uint64_t unique, int error, const void *body, size_t bytes) {
  if (error != 0) bytes = 0;
  struct fuse_out_header header = {.len = sizeof header + bytes, .error = -error, .unique = unique};
  struct iovec parts[] = {{&header, sizeof header}, {(void *)body, bytes}};
  /* ENOENT: the request was interrupted. */
  if (writev(fuse, parts, 2) < 0 && errno != ENOENT) err(1, "cannot reply to the kernel");
}

/* When a request ends that arrives now. */
static int64_t schedule(uint32_t bytes) {
  static int64_t busy_until_ns;
  int64_t now = now_ns(), byte_limit = bytes_per_second, request_limit = requests_per_second;
  int64_t for_bytes = byte_limit > 0 ? bytes * SECOND_NS / byte_limit : 0;
  int64_t for_request = request_limit > 0 ? SECOND_NS / request_limit : 0;
  busy_until_ns = later(busy_until_ns, now - CREDIT_NS) + later(for_bytes, for_request);
  return later(busy_until_ns, now) + latency_ns;
}

/* `source` is nullptr for a read. */
static void transfer(uint64_t unique, uint64_t handle, uint64_t offset, uint32_t bytes, const char *source) {
  static uint64_t torn_generation;
  if (offset + bytes > size_bytes) return send_reply(unique, EINVAL, nullptr, 0);
  struct reply *reply = &replies[replies_queued++ % MAX_IN_FLIGHT];
  *reply = (struct reply){.unique = unique, .data = source ? nullptr : contents + offset, .bytes = bytes};
  if (handle == generation) {
    reply->due_ns = schedule(bytes);
    if (source == nullptr) return;
    memcpy(contents + offset, source, bytes);
    written_bytes += bytes;
    writes++;
    return;
  }
  reply->due_ns = cut_ns + HANG_NS;
  reply->error = EIO;
  if (source == nullptr || torn_generation == generation || now_ns() > reply->due_ns) return;
  torn_generation = generation;
  memcpy(contents + offset, source, now_ns() % (bytes / SECTOR_BYTES + 1) * SECTOR_BYTES);
}

static void handle_request(const struct fuse_in_header *header) {
  const void *body = header + 1;
  uint64_t unique = header->unique;
  switch (header->opcode) {
  case FUSE_INIT: {
    struct fuse_init_out init = {.major = FUSE_KERNEL_VERSION, .minor = FUSE_KERNEL_MINOR_VERSION};
    init.flags = FUSE_ASYNC_DIO | FUSE_BIG_WRITES | FUSE_MAX_PAGES;
    init.max_background = init.congestion_threshold = MAX_IN_FLIGHT;
    init.max_write = MAX_REQUEST_BYTES;
    init.max_pages = MAX_REQUEST_BYTES / BLOCK_BYTES;
    return send_reply(unique, 0, &init, sizeof init);
  }
  case FUSE_GETATTR: {
    struct fuse_attr_out out = {.attr_valid = INT32_MAX};
    out.attr = (struct fuse_attr){.ino = FUSE_ROOT_ID, .size = size_bytes, .mode = S_IFREG | 0600, .nlink = 1};
    return send_reply(unique, 0, &out, sizeof out);
  }
  case FUSE_OPEN: {
    struct fuse_open_out out = {.fh = generation, .open_flags = FOPEN_DIRECT_IO};
    return send_reply(unique, 0, &out, sizeof out);
  }
  case FUSE_READ: {
    const struct fuse_read_in *in = body;
    return transfer(unique, in->fh, in->offset, in->size, nullptr);
  }
  case FUSE_WRITE: {
    const struct fuse_write_in *in = body;
    return transfer(unique, in->fh, in->offset, in->size, (const char *)(in + 1));
  }
  case FUSE_FORGET:
  case FUSE_BATCH_FORGET:
  case FUSE_INTERRUPT:
    return;
  default:
    /* Also FSYNC, which the kernel then completes by itself: there is no cache to flush. */
    return send_reply(unique, ENOSYS, nullptr, 0);
  }
}

static void *serve(void *unused) {
  static _Alignas(8) char request[MAX_REQUEST_BYTES + BLOCK_BYTES];
  for (;;) {
    const struct reply *next = replies_sent < replies_queued ? &replies[replies_sent % MAX_IN_FLIGHT] : nullptr;
    if (next != nullptr && next->due_ns <= now_ns()) {
      struct fuse_write_out written = {.size = next->bytes};
      if (next->data != nullptr) send_reply(next->unique, next->error, next->data, next->bytes);
      else send_reply(next->unique, next->error, &written, sizeof written);
      replies_sent++;
    } else if (await_input(replies_queued - replies_sent < MAX_IN_FLIGHT ? fuse : -1, next ? next->due_ns : NEVER)) {
      if (read(fuse, request, sizeof request) > 0) handle_request((struct fuse_in_header *)request);
      else if (errno != EAGAIN && errno != ENOENT) err(1, "cannot read from the kernel");
    }
  }
  return unused;
}

/*
 * A process that leaves a mount namespace last unmounts what is in it, and would wait for its own device. So this one has
 * a namespace of its own, without any volume. There the served file covers that of this program.
 */
static void mount_file(const char *file, const char *volumes) {
  if (unshare(CLONE_NEWNS) != 0 || mount(nullptr, "/", nullptr, MS_REC | MS_PRIVATE, nullptr) != 0) err(1, "unshare");
  FILE *mounts = setmntent("/proc/self/mounts", "r");
  for (struct mntent *each; mounts != nullptr && (each = getmntent(mounts)) != nullptr;) {
    int is_below = strncmp(each->mnt_dir, volumes, strlen(volumes)) == 0;
    if (is_below && strncmp(each->mnt_fsname, "/dev/loop", 9) == 0) umount2(each->mnt_dir, MNT_DETACH);
  }
  if ((fuse = open("/dev/fuse", O_RDWR | O_NONBLOCK)) < 0) err(1, "/dev/fuse");
  char options[96];
  snprintf(options, sizeof options, "fd=%d,rootmode=%o,user_id=0,group_id=0,allow_other", fuse, S_IFREG);
  if (mount("block-device", file, "fuse", MS_NOSUID | MS_NODEV, options) != 0) err(1, "cannot mount FUSE");
}

/* Returns the open loop device, and prints its path. */
static int attach(const char *file) {
  int control = open("/dev/loop-control", O_RDWR);
  if (control < 0) err(1, "/dev/loop-control");
  int backing = open(file, O_RDWR | O_DIRECT);
  if (backing < 0) err(1, "%s", file);
  struct loop_config config = {.fd = backing, .block_size = BLOCK_BYTES};
  config.info.lo_flags = LO_FLAGS_AUTOCLEAR | LO_FLAGS_DIRECT_IO;
  for (;;) {
    char path[32];
    snprintf(path, sizeof path, "/dev/loop%d", ioctl(control, LOOP_CTL_GET_FREE));
    int loop = open(path, O_RDWR);
    if (loop >= 0 && ioctl(loop, LOOP_CONFIGURE, &config) == 0) {
      close(backing);
      close(control);
      puts(path);
      return loop;
    }
    /* EBUSY: another process has taken it. */
    if (errno != EBUSY) err(1, "%s", path);
    close(loop);
  }
}

int main(int count, char **arguments) {
  if (count != 3) errx(2, "arguments: SIZE_BYTES FOLDER");
  size_bytes = strtoull(arguments[1], nullptr, 10);
  contents = mmap(nullptr, size_bytes, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);
  if (contents == MAP_FAILED) err(1, "no memory for the device");
  mount_file(arguments[0], arguments[2]);
  prctl(PR_SET_TIMERSLACK, 1);
  pthread_t server;
  if (pthread_create(&server, nullptr, serve, nullptr) != 0) errx(1, "cannot start a thread");
  char line[128];
  for (int loop = -1;; fflush(stdout)) {
    bool has_line = fgets(line, sizeof line, stdin) != nullptr;
    /* The caller has opened it by now. To close it last at an exit would wait for this process, too. */
    if (loop >= 0) close(loop);
    loop = -1;
    if (!has_line) return 0;
    long long latency_us, bytes, requests;
    if (strcmp(line, "attach\n") == 0) loop = attach(arguments[0]);
    else if (strcmp(line, "count\n") == 0) printf("%lld %lld\n", (long long)written_bytes, (long long)writes);
    else if (strcmp(line, "cut\n") == 0) {
      cut_ns = now_ns();
      generation++;
      puts("ok");
    } else if (sscanf(line, "speed %lld %lld %lld", &latency_us, &bytes, &requests) == 3) {
      latency_ns = 1000 * latency_us;
      bytes_per_second = bytes;
      requests_per_second = requests;
      puts("ok");
    } else errx(2, "unknown command: %s", line);
  }
}

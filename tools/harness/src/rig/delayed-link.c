/*
 * Forwards the TCP connections of one port on loopback to another, and delays both directions. It prints a line when it
 * listens, and ends with its input.  Arguments: PORT TARGET_PORT ONE_WAY_US
 */
#define _GNU_SOURCE
#include <err.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <pthread.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/prctl.h>
#include <unistd.h>

#include "clock.h"

/* With so many chunks on their way, the sender waits. */
enum { CHUNK_BYTES = 64 * 1024, MAX_CHUNKS = 64 };

struct chunk {
  int64_t due_ns;
  /* Not above 0 at the end of the stream. */
  ssize_t length;
  char bytes[CHUNK_BYTES];
};

static int64_t delay_ns;
static struct sockaddr_in target;

/* Carries one direction until it ends, and then ends the other. */
static void *carry(void *from_and_to) {
  int from = ((int *)from_and_to)[0], to = ((int *)from_and_to)[1], has_ended = 0;
  struct chunk *chunks = malloc(MAX_CHUNKS * sizeof *chunks);
  setsockopt(to, IPPROTO_TCP, TCP_NODELAY, &(int){1}, sizeof(int));
  for (uint64_t sent = 0, received = 0;;) {
    struct chunk *next = sent < received ? &chunks[sent % MAX_CHUNKS] : nullptr;
    if (next != nullptr && next->due_ns <= now_ns()) {
      if (next->length <= 0 || write(to, next->bytes, next->length) != next->length) break;
      sent++;
    } else if (await_input(has_ended || received - sent == MAX_CHUNKS ? -1 : from, next ? next->due_ns : NEVER)) {
      struct chunk *last = &chunks[received++ % MAX_CHUNKS];
      last->due_ns = now_ns() + delay_ns;
      last->length = read(from, last->bytes, CHUNK_BYTES);
      has_ended = last->length <= 0;
    }
  }
  shutdown(to, SHUT_RDWR);
  free(chunks);
  return nullptr;
}

static void *forward(void *accepted) {
  int near = (intptr_t)accepted, far = socket(AF_INET, SOCK_STREAM, 0);
  int there[] = {near, far}, back[] = {far, near};
  pthread_t other;
  if (connect(far, (struct sockaddr *)&target, sizeof target) == 0 && pthread_create(&other, nullptr, carry, back) == 0) {
    carry(there);
    pthread_join(other, nullptr);
  }
  close(near);
  close(far);
  return nullptr;
}

static struct sockaddr_in loopback(const char *port) {
  return (struct sockaddr_in){.sin_family = AF_INET, .sin_port = htons(atoi(port)), .sin_addr = {htonl(INADDR_LOOPBACK)}};
}

int main(int count, char **arguments) {
  if (count != 4) errx(2, "arguments: PORT TARGET_PORT ONE_WAY_US");
  struct sockaddr_in own = loopback(arguments[1]);
  target = loopback(arguments[2]);
  delay_ns = 1000 * atoll(arguments[3]);
  signal(SIGPIPE, SIG_IGN);
  prctl(PR_SET_TIMERSLACK, 1);
  int listener = socket(AF_INET, SOCK_STREAM, 0);
  setsockopt(listener, SOL_SOCKET, SO_REUSEADDR, &(int){1}, sizeof(int));
  if (bind(listener, (struct sockaddr *)&own, sizeof own) != 0 || listen(listener, 128) != 0) err(1, "cannot listen");
  puts("listening");
  fflush(stdout);
  struct pollfd wanted[] = {{.fd = STDIN_FILENO, .events = POLLIN}, {.fd = listener, .events = POLLIN}};
  while (poll(wanted, 2, -1) > 0 && wanted[0].revents == 0) {
    intptr_t accepted = accept(listener, nullptr, nullptr);
    pthread_t thread;
    if (accepted >= 0 && pthread_create(&thread, nullptr, forward, (void *)accepted) == 0) pthread_detach(thread);
  }
}

/* Waiting for a fraction of a millisecond, which Node's timers cannot do. */
#include <poll.h>
#include <stdint.h>
#include <time.h>

constexpr int64_t SECOND_NS = 1'000'000'000;
constexpr int64_t NEVER = INT64_MAX;

static inline int64_t later(int64_t a, int64_t b) { return a > b ? a : b; }

static inline int64_t now_ns(void) {
  struct timespec now;
  clock_gettime(CLOCK_MONOTONIC, &now);
  return now.tv_sec * SECOND_NS + now.tv_nsec;
}

/* Returns whether the descriptor can be read before the deadline. With -1 it only waits. */
static inline bool await_input(int descriptor, int64_t deadline_ns) {
  int64_t rest = later(deadline_ns - now_ns(), 0);
  struct timespec timeout = {rest / SECOND_NS, rest % SECOND_NS};
  struct pollfd wanted = {.fd = descriptor, .events = POLLIN};
  return ppoll(&wanted, 1, deadline_ns == NEVER ? nullptr : &timeout, nullptr) > 0;
}

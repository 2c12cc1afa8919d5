/* replication/tla-parity/kip-320 with three replicas, for Spin. compare.py builds it and checks the state counts.
 *
 * LOG_SIZE and MAX_RECORDS are at most 3, and MAX_EPOCH is at most 2. Every action of the TLA+ module is one d_step of
 * one process. Replicas are numbered from 1 and epochs from 1, so that 0 means none.
 *
 * The state is bit-packed, as in the Rust port. A record is four bits: its epoch above its id.
 */

#define REPLICA(n) \
  unsigned records##n : 12; unsigned length##n : 2; unsigned high##n : 2; \
  unsigned known##n : 2; unsigned boss##n : 2; unsigned view##n : 3
REPLICA(1);
REPLICA(2);
REPLICA(3);

/* The LeaderAndIsr request of each epoch: the ISR above two bits for the leader. */
unsigned request1 : 5;
unsigned request2 : 5;
unsigned request3 : 5;
unsigned quorum_epoch : 2;
unsigned quorum_leader : 2;
unsigned quorum_isr : 3 = 7;
unsigned next_record : 2;

#define BIT(n) (1 << (n - 1))
#define PREFIX(log, count) ((log) & ((1 << 4 * (count)) - 1))
#define RECORD(n, offset) ((records##n >> 4 * (offset)) & 15)
#define REQUEST(epoch) (epoch == 1 -> request1 : (epoch == 2 -> request2 : request3))
#define PRESUMES(n) (boss##n == n)
#define IS_TRUE_LEADER(n) (quorum_leader == n && PRESUMES(n) && known##n == quorum_epoch)
#define IN_EPOCH(follower, n) (PRESUMES(n) && boss##follower == n && known##follower == known##n)
#define SHARES(a, b, offset) (length##a > offset && RECORD(a, offset) == RECORD(b, offset))
#define ALLOWS_COMMIT(member, n) (!(view##n & BIT(member)) || IN_EPOCH(member, n) && length##member > high##n)

inline publish() {
  quorum_epoch++;
  if
  :: quorum_epoch == 1 -> request1 = quorum_isr << 2 | quorum_leader
  :: quorum_epoch == 2 -> request2 = quorum_isr << 2 | quorum_leader
  :: else -> request3 = quorum_isr << 2 | quorum_leader
  fi
}

#define CONTROLLER(n) \
  :: d_step { quorum_epoch <= MAX_EPOCH && quorum_leader != n && (quorum_isr & BIT(n)); quorum_leader = n; publish() } \
  :: d_step { quorum_epoch <= MAX_EPOCH && (quorum_isr & BIT(n)); \
       if \
       :: quorum_leader == n && quorum_isr == BIT(n) -> quorum_leader = 0 \
       :: quorum_leader == n && quorum_isr != BIT(n) -> quorum_leader = 0; quorum_isr = quorum_isr - BIT(n) \
       :: else -> quorum_isr = quorum_isr - BIT(n) \
       fi; publish() }

#define ADOPT(n, epoch) known##n = epoch; boss##n = n; view##n = request##epoch >> 2
#define BECOME_LEADER(epoch) \
  :: d_step { (request##epoch & 3) && ((request##epoch & 3) == 1 -> known1 : ((request##epoch & 3) == 2 -> known2 : known3)) < epoch; \
       if \
       :: (request##epoch & 3) == 1 -> ADOPT(1, epoch) \
       :: (request##epoch & 3) == 2 -> ADOPT(2, epoch) \
       :: else -> ADOPT(3, epoch) \
       fi }

#define LEADER(n) \
  :: d_step { PRESUMES(n) && next_record < MAX_RECORDS && length##n < LOG_SIZE; \
       records##n = records##n | (known##n << 2 | next_record) << 4 * length##n; length##n++; next_record++ } \
  :: d_step { length##n > high##n && ALLOWS_COMMIT(1, n) && ALLOWS_COMMIT(2, n) && ALLOWS_COMMIT(3, n); high##n++ }

/* Replica f truncates, fetches, joins the ISR of leader n, or leaves it for one of two reasons. */
#define FOLLOWER(f, n) \
  :: d_step { PRESUMES(n) && known##n > known##f; \
       length##f = (SHARES(f, n, 2) -> 3 : (SHARES(f, n, 1) -> 2 : SHARES(f, n, 0))); \
       records##f = PREFIX(records##f, length##f); high##f = (high##f > length##f -> length##f : high##f); \
       known##f = known##n; boss##f = n; view##f = REQUEST(known##n) >> 2 } \
  :: d_step { IN_EPOCH(f, n) && length##n > length##f; \
       records##f = records##f | RECORD(n, length##f) << 4 * length##f; length##f++; \
       high##f = (high##n > length##f -> length##f : high##n) } \
  :: d_step { IS_TRUE_LEADER(n) && !(view##n & BIT(f)) && IN_EPOCH(f, n) && length##f >= high##n \
         && (length##n == high##n || RECORD(n, high##n) >> 2 == known##n); \
       quorum_isr = view##n + BIT(f); view##n = quorum_isr } \
  :: d_step { IS_TRUE_LEADER(n) && (view##n & BIT(f)) && !IN_EPOCH(f, n); quorum_isr = view##n - BIT(f); view##n = quorum_isr } \
  :: d_step { IS_TRUE_LEADER(n) && (view##n & BIT(f)) && length##n > length##f; quorum_isr = view##n - BIT(f); view##n = quorum_isr }

/* WeakIsr, StrongIsr, and the part of TypeOk that the field widths do not guarantee. */
#define LACKS(member, n) (((view##n | quorum_isr) & BIT(member)) && PREFIX(records##member ^ records##n, high##n))
#define BROKEN(n) (length##n > LOG_SIZE || records##n >> 4 * length##n \
  || PRESUMES(n) && (high##n > length##n || LACKS(1, n) || LACKS(2, n) || LACKS(3, n)))

active proctype Replication() {
end:
  do
  CONTROLLER(1) CONTROLLER(2) CONTROLLER(3)
  BECOME_LEADER(1) BECOME_LEADER(2) BECOME_LEADER(3)
  LEADER(1) LEADER(2) LEADER(3)
  FOLLOWER(2, 1) FOLLOWER(3, 1) FOLLOWER(1, 2) FOLLOWER(3, 2) FOLLOWER(1, 3) FOLLOWER(2, 3)
  /* Never enabled while the invariants hold, so it adds no transition. */
  :: d_step { BROKEN(1) || BROKEN(2) || BROKEN(3) || quorum_leader && !(quorum_isr & BIT(quorum_leader)); assert(false) }
  od
}

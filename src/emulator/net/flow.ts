import { second, sleep, wait, type Co, type Micros } from '../sim/index.ts';
import { connect, type Direction, type Parcel } from './connection.ts';
import { isTooLarge, Path, TTL, type Loss, type PathNode } from './path.ts';
import { isTls, payloadSize } from './payload.ts';
import { headerSizes, single } from './trip.ts';
import { NetError, type Connection, type Echo, type Flow, type Netns } from './types.ts';
import type { NetEvent } from './trace-events.ts';

/** The time for which a dial retries, and its first pause (doubled each time, as between SYNs). */
const DIAL = { patience: 20 * second, pause: second };
/** The bytes that the headers add to a small message. */
const HEADERS = 50;
const SSH = 22;

/** The packets of one connection, ping or datagram along their path. */
export class Conversation extends Path implements Flow {
  state: Flow['state'] = 'SYN_SENT';
  used = this.from.clock.now;
  ends: readonly Connection[] = [];
  closer = 0;
  isDialling = false;
  pid: number | undefined;
  /** The load balancer's idle timeout when the last packet passed it. */
  timeout = Infinity;
  /** Captures can't read what is sent over TLS or SSH. */
  #isEncrypted = false;
  /** The next sequence numbers of the client and the server. */
  readonly #sequence: [number, number] = [1, 1];
  readonly #isLost: Loss = (_, lane) => this.from.fabric.loses(lane);

  #trace(): void {
    this.from.clock.trace?.record<NetEvent>({ kind: 'flow', flow: this, from: this.from, address: this.address });
  }

  /** Throws NetError. */
  *dial(): Co<Connection> {
    const { clock } = this.from;
    this.#trace();
    const deadline = clock.now + DIAL.patience;
    for (let pause = DIAL.pause; ; pause *= 2) {
      const verdict = yield* this.walk(single('S'), this.#isLost);
      this.used = clock.now;
      if (verdict === 'allow') {
        const accept = (this.last.to as PathNode).accepting(this.last.after.port);
        const reply = this.tripWith(true, this.#isLost);
        reply.send(single(accept ? 'S.' : 'R.', 0, 0, 1), clock.now);
        this.noteLoss(reply);
        if (reply.verdict === 'allow') return yield* this.#connect(accept);
      } else if (verdict !== 'deny') {
        this.state = 'CLOSE';
        throw new NetError(verdict === 'reject' ? 'connection refused' : 'no route to host', this.names);
      }
      yield* sleep(clock, Math.min(pause, deadline - clock.now));
      if (clock.now >= deadline) throw new NetError('connection timed out', this.names);
    }
  }

  *ping({ size, sequence, id }: Echo): ReturnType<Netns['ping']> {
    this.sourcePort = id;
    this.#trace();
    const { clock } = this.from;
    const start = clock.now;
    const isLost: Loss = (leg, lane) =>
      this.#isLost(leg, lane) || isTooLarge(leg, lane, Math.min(size + headerSizes.icmp, this.mtu));
    if ((yield* this.walk(single('request', size, sequence), isLost)) !== 'allow') return undefined;
    if (this.last.to.sysctls.get('net.ipv4.icmp_echo_ignore_all') === '1') return undefined;
    const reply = this.tripWith(true, isLost);
    reply.send(single('reply', size, sequence), clock.now);
    this.noteLoss(reply);
    if (reply.verdict !== 'allow') return undefined;
    this.state = 'ESTABLISHED';
    yield* sleep(clock, this.backLatency);
    return {
      time: clock.now - start,
      ttl: TTL - this.legs.filter(({ hop, sender }) => hop.routed || sender === 'router').length,
    };
  }

  *isRefused(): Co<boolean> {
    const verdict = yield* this.walk(single('', 1), this.#isLost);
    if (verdict !== 'allow') return verdict !== 'deny';
    return (
      this.tripWith(true, this.#isLost).verdict === 'allow' && !this.last.to.listeningUdp.has(this.last.after.port)
    );
  }

  *#connect(accept: ((connection: Connection) => void) | undefined): Co<Connection> {
    const { last, backLatency, legs, from } = this;
    const { clock } = from;
    this.loss = undefined;
    this.state = accept ? 'ESTABLISHED' : 'CLOSE';
    if (!accept) {
      clock.trace?.record<NetEvent>({
        kind: 'closed-port',
        server: last.to,
        port: last.after.port,
        listening: last.to.listening,
      });
      yield* sleep(clock, backLatency);
      const proxied = legs.some(({ hop }) => hop.proxied);
      throw new NetError(proxied ? 'connection reset by peer' : 'connection refused', this.names);
    }
    this.#use();
    this.#isEncrypted = last.after.port === SSH;
    this.trip(false).send(single('.', 0, 1, 1), clock.now + backLatency);
    const [near, far] = connect(
      clock,
      { path: this.names, server: last.to.name, flow: this },
      this.#direction(false, this.address),
      this.#direction(true, last.after.source),
    );
    this.ends = [near, far];
    accept(far);
    return yield* wait<Connection>((resume) => {
      const cancel = clock.after(backLatency, () => resume.value(near));
      return () => {
        cancel();
        near.close();
      };
    });
  }

  #use(): void {
    this.used = this.from.clock.now;
    for (const { from, sender } of this.legs)
      if (sender === 'balancer') this.timeout = from.balancerTimeouts[0] * second;
  }

  /** Keepalive probes aren't sent one by one: if they come often enough, each one has restarted the timeout. */
  get expiry(): Micros {
    if (this.timeout === Infinity) return Infinity;
    const idle = this.from.clock.now - this.used;
    const probes = this.ends.reduce((least, { keepAlive }) => Math.min(least, keepAlive), Infinity);
    return this.timeout - (probes <= this.timeout ? idle % Math.max(1, probes) : idle);
  }

  /** Sends data or a FIN that is due to arrive now. Returns whether it does. */
  #transmit(back: boolean, parcel: Parcel): boolean {
    const { now } = this.from.clock;
    const { mtu } = this;
    // Machines find out what a link carries, but tunnels don't, so only the large packets of containers get lost.
    const trip = this.tripWith(
      back,
      (leg, lane) =>
        lane.mtu !== undefined &&
        leg.to !== leg.to.root &&
        isTooLarge(leg, lane, Math.min(JSON.stringify(parcel).length + HEADERS, mtu)),
    );
    const own = back ? 1 : 0;
    const sequence = this.#sequence[own];
    const acknowledged = this.#sequence[back ? 0 : 1];
    const isFinal = parcel === 'close';
    const size = isFinal ? 0 : payloadSize(parcel.message);
    this.#isEncrypted ||= !isFinal && isTls(parcel.message);
    const message = isFinal || this.#isEncrypted ? undefined : parcel.message;
    const segment = Math.max(1, mtu - headerSizes.tcp);
    const packets = Math.ceil(size / segment) || 1;
    // If both ends close at once, the first FIN to arrive has already been answered.
    if (isFinal && this.state !== 'ESTABLISHED') return trip.verdict === 'allow';
    trip.send(
      { flags: isFinal ? 'F.' : 'P.', packets, size, segment, sequence, acknowledged, message },
      now - trip.delay,
    );
    this.noteLoss(trip);
    if (trip.verdict !== 'allow') return false;
    const next = (this.#sequence[own] += isFinal ? 1 : size);
    const reply = this.trip(!back);
    reply.send(single(isFinal ? 'F.' : '.', 0, acknowledged, next), now);
    if (isFinal) {
      trip.send(single('.', 0, next, acknowledged + 1), now + reply.delay);
      this.state = 'TIME_WAIT';
      this.closer = own;
    }
    return true;
  }

  /** A load balancer that has forgotten the connection answers the client's next packet with a reset. */
  #reset(back: boolean, parcel: Parcel): void {
    this.state = 'CLOSE';
    if (back) return;
    const { now } = this.from.clock;
    this.from.clock.trace?.record<NetEvent>({
      kind: 'expired',
      about: this.from.name,
      idle: now - this.used,
      timeout: this.timeout,
    });
    const [sequence, acknowledged] = this.#sequence;
    const path = new Path(this.from, 'tcp', this.address, 0);
    path.legs.push(
      ...this.legs.slice(
        0,
        this.legs.findIndex(({ sender }) => sender === 'balancer'),
      ),
    );
    const trip = path.trip(false);
    trip.send(
      parcel === 'close'
        ? single('F.', 0, sequence, acknowledged)
        : single('P.', payloadSize(parcel.message), sequence, acknowledged),
      now,
    );
    path.trip(true).send(single('R', 0, acknowledged), now + trip.delay);
  }

  #direction(back: boolean, peer: string): Direction {
    const { fabric } = this.from;
    const { ends, sysctls } = back ? (this.last.to as PathNode) : this.from;
    return {
      peer,
      ends,
      sysctls,
      reaches: () => this.trip(back).verdict === 'allow',
      admits: (parcel) => {
        if (!back && parcel !== 'close') this.#trace();
        const isKnown = this.expiry >= 0;
        if (isKnown) this.#use();
        else this.#reset(back, parcel);
        return isKnown;
      },
      transmit: (parcel) => this.#transmit(back, parcel),
      latency: () =>
        this.legs.reduce(
          (sum, leg) => sum + (leg.hop.isInstant ? 0 : fabric.travel(back ? leg.backLane : leg.lane)),
          0,
        ),
    };
  }
}

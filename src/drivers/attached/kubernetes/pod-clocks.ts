import type { EngineSensor } from '../../../model/cluster/abilities/surroundings.ts';
import { explainLargeStep, measureOffset } from '../../../model/cluster/clock-offset.ts';
import { type TimeConverter, unmeasuredClock, WallClock } from '../../../model/cluster/wall-clock.ts';
import type { PodContainer } from '../cluster-file.ts';
import type { Kubectl } from './kubectl.ts';
import type { PodContext } from './pod-context.ts';
import { formatScript } from './scripts.ts';

export interface PodClocks extends Disposable {
  /** The pod's clock, which is not measured while no pod of its Kubernetes node can run a command. */
  find(place: PodContainer): Promise<TimeConverter>;
  list(): WallClock[];
}

/** Each reading starts kubectl for each Kubernetes node. */
const everyMs = 20_000;

/** Measures the clock of each Kubernetes node that runs a Kafka pod, because it stamps the pod's log. */
export function followPodClocks({ kubectl, pods, places, fail }: PodContext): PodClocks {
  const clocks = new Map<string | undefined, WallClock>();
  const getHost = ({ name }: PodContainer) => pods.get(name)?.spec.nodeName;
  const measure = async (place: PodContainer) => {
    const host = getHost(place);
    const clock = clocks.get(host) ?? new WallClock(`the Kubernetes node ${host}`);
    try {
      await using sensor = startPodSensor(kubectl, place);
      const read = async () => {
        const reading = await sensor.read();
        if (host !== getHost(place)) throw new Error(`pod ${place.name} has moved`);
        return reading;
      };
      await measureOffset({ read }, clock);
    } catch {
      // The pod may be restarting.
      return;
    }
    if (!clocks.has(host)) clocks.set(host, clock);
    const problem = explainLargeStep(clock);
    if (problem !== undefined) fail(problem);
  };
  let isDisposed = false;
  const timer = setTimeout(async () => {
    for (const [host, [place]] of Map.groupBy(places.values(), getHost))
      if (clocks.has(host) && !isDisposed) await measure(place!);
    if (!isDisposed) timer.refresh();
  }, everyMs).unref();
  return {
    async find(place) {
      if (!clocks.has(getHost(place))) await measure(place);
      return clocks.get(getHost(place)) ?? unmeasuredClock;
    },
    list: () => [...clocks.values()],
    [Symbol.dispose]() {
      isDisposed = true;
      clearTimeout(timer);
    },
  };
}

function startPodSensor(kubectl: Kubectl, place: PodContainer): Pick<EngineSensor, 'read'> & AsyncDisposable {
  const program = kubectl.execute(place.name, place.container, formatScript('clock'));
  let answer = Promise.withResolvers<string>();
  program.onLine((line) => answer.resolve(line));
  const read = async () => {
    answer = Promise.withResolvers();
    program.send('time');
    const line = await Promise.race([answer.promise, program.ended]);
    if (!/^\d+\.\d+$/.test(line)) throw new Error(`cannot read the clock of pod ${place.name}: ${line}`);
    return { systemMs: Number(line) * 1_000 };
  };
  return { read, [Symbol.asyncDispose]: async () => void (await program.end()) };
}

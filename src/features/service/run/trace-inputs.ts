/** The way of the inputs: their topics, the group that reads them, and any chain. */
import { findObservedHop, findTestedHop } from '../chain.ts';
import { findEndpoint } from '../endpoint.ts';
import { type FollowedChain, followChain, openSharedTopics } from './follow-chain.ts';
import { findJoinedReader } from './group.ts';
import type { ServiceParts } from './launch-service.ts';
import { findRelay } from './relay.ts';
import type { ServiceControl } from './service-control.ts';
import { listTopics, openTopic, type ServiceTopic } from './topics.ts';

export interface Trace
  extends Pick<ServiceControl, 'group' | 'nextTopic' | 'hasOtherClients' | 'otherReader'> {
  relay: ServiceTopic | undefined;
  /** The topics that the observed consumer group reads. */
  read: readonly ServiceTopic[];
  followed?: FollowedChain | undefined;
}

/**
 * Call it when the service works, and before the first judged input.
 * @returns a function to call when some judged inputs have come out
 */
export async function traceInputs(scene: ServiceParts): Promise<(isUntraceable: boolean) => Promise<Trace>> {
  const { admin, options, wire, groups, runtime, inputTopics, outputs, format, hasApiOrCommandInput } = scene;
  // The containers beside a command are no part of a chain.
  const project = options.project?.service === undefined ? undefined : options.project;
  const { traffic } = wire;
  const tested = project?.service ?? '';
  const storeUsers = runtime?.storeUsers ?? [];
  const named = listTopics(options);
  const ofGroups = (hasApiOrCommandInput && (await groups?.listTopics())) || [];
  const consumed = await Promise.all(
    ofGroups.filter((name) => !named.includes(name)).map((name) => openTopic(admin, name)),
  );
  await wire.catchUp();
  const shared = await openSharedTopics(admin, traffic, named);

  /** Without a chain, only the service's own writes show where it passes the inputs on. */
  const findWrittenTopic = (relay: string | undefined): string | undefined => {
    const isWritten = (topic = ''): boolean => traffic.get(tested)?.writes.has(topic) === true;
    if (project?.attacked && !storeUsers.includes(tested))
      return shared.map(({ name }) => name).find(isWritten);
    return project && options.outputCommand && !project.store && isWritten(relay) ? relay : undefined;
  };

  return async (isUntraceable) => {
    const isLinear = inputTopics.length <= 1 && outputs.shapes.size === 1 && !isUntraceable;
    const clues = {
      ...{ traffic, tested, storeUsers },
      input: inputTopics[0]?.name,
      output: [options.output].flat()[0],
      named: project?.attacked ?? [tested],
      api: URL.parse(findEndpoint(options.input)?.url ?? '')?.hostname,
    };
    await using onError = new AsyncDisposableStack();
    const followed = onError.use(project && isLinear ? await followChain(scene, shared, clues) : undefined);
    const relay = hasApiOrCommandInput
      ? (followed?.topics[0] ?? (await findRelay(consumed, format)))
      : undefined;
    const observed = followed && findObservedHop(followed.chain);
    const inner = followed?.topics.find(({ name }) => name === observed!.from) ?? relay;
    const read = inner ? [inner] : inputTopics;
    const ownGroups = traffic.get(observed?.service ?? tested)?.groups;
    const topics = read.map(({ name }) => name);
    const group =
      findJoinedReader(scene.currentRun.getProgress(), topics) ??
      (await groups?.findReader(topics, ownGroups));
    onError.move();
    return {
      ...{ relay, read, followed, group },
      nextTopic: followed ? findTestedHop(followed.chain)?.to : findWrittenTopic(relay?.name),
      otherReader: observed?.service === tested ? undefined : observed?.service,
      hasOtherClients: observed ? async () => observed.service !== tested : runtime?.hasOtherClients,
    };
  };
}

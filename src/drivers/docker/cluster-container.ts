import os from 'node:os';
import type Docker from 'dockerode';
import { GenericContainer, getContainerRuntimeClient, Wait } from 'testcontainers';
import { readableLog } from './logs.ts';

/**
 * Connects Testcontainers to the engine in DOCKER_HOST (engine/address.ts). It would prefer `tc.host` in
 * ~/.testcontainers.properties, and has no option to ignore that file. It looks for the file only once,
 * synchronously, so the home directory is hidden for that moment.
 */
export function connectTestcontainers(): ReturnType<typeof getContainerRuntimeClient> {
  const { homedir } = os;
  os.homedir = () => import.meta.dirname;
  try {
    return getContainerRuntimeClient();
  } finally {
    os.homedir = homedir;
  }
}

/** A container of Testcontainers with the options of the Docker API. */
export class ClusterContainer extends GenericContainer {
  constructor({ Image = '', HostConfig = {}, ...options }: Docker.ContainerCreateOptions) {
    super(Image);
    // Testcontainers can put the name of a registry before it (TESTCONTAINERS_HUB_IMAGE_NAME_PREFIX), but the
    // image is on the engine.
    Object.assign(this.imageName, { string: Image });
    this.createOpts.Image = Image;
    Object.assign(this.createOpts, options);
    Object.assign(this.hostConfig, readableLog, HostConfig);
    if (HostConfig.NetworkMode !== undefined) this.withNetworkMode(HostConfig.NetworkMode);
    // kafka-chaos removes containers by their labels. Testcontainers' reaper would need another image.
    this.withAutoCleanup(false);
    // The callers wait for log lines of Kafka instead.
    this.withWaitStrategy(Wait.forAll([]));
  }
}

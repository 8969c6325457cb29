/** Finds Prometheus' JMX agent, a jar that serves the metrics of a JVM over HTTP. Maven fetches it once. */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { cached } from '../../../base/cache.ts';
import { EnvironmentError } from '../../../base/errors.ts';
import { findMaven } from '../../../drivers/docker/images/maven.ts';

const version = '1.0.1';
const artifact = 'jmx_prometheus_javaagent';

/** @throws EnvironmentError with the reason if it cannot be fetched */
export function findMetricsAgent(say: (line: string) => void): Promise<Buffer> {
  return cached(`${artifact}-${version}.jar`, async () => {
    const maven = await findMaven(say);
    const folder = mkdtempSync(join(tmpdir(), 'kafka-chaos-agent-'));
    try {
      const options = [`-Dartifact=io.prometheus.jmx:${artifact}:${version}`, '-DoutputDirectory=target'];
      await maven(['dependency:copy', ...options], folder);
      return readFileSync(join(folder, 'target', `${artifact}-${version}.jar`));
    } catch (error) {
      throw new EnvironmentError(`could not download the metrics agent: ${(error as Error).message}`);
    } finally {
      rmSync(folder, { recursive: true });
    }
  });
}

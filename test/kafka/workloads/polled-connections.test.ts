/** The guard on systems that cannot hold back a connection. */
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { hasProcFolder } from '../../../src/base/process-table.ts';
import { findProgram } from '../../../src/base/run-command.ts';
import { runAsProcesses } from '../../../src/features/service/run/runtime.ts';
import { guardConnections } from '../../../src/kafka/workloads/connection-guard.ts';
import { canCreateNamespaces, startNamespaceServer } from '../../namespace-server.ts';

vi.mock('../../../src/base/connect-gate/gate.ts', () => ({ canOpenGate: () => false }));
vi.mock('../../../src/base/process-table.ts', { spy: true });

describe.runIf(canCreateNamespaces())('a service with a connection to another machine', () => {
  test.each(['/proc', ...(findProgram('lsof') ? ['lsof'] : [])])(
    'is found with %s, and killed',
    async (way) => {
      vi.mocked(hasProcFolder).mockReturnValue(way === '/proc');
      onTestFinished(() => void vi.mocked(hasProcFolder).mockRestore());
      const { host, port } = await startNamespaceServer();
      const [access, refusal] = [{ bootstrapServers: [] }, Promise.withResolvers<Error>()];
      await using guard = await guardConnections(access, { onRefusal: refusal.resolve });
      const command = `exec bash -c 'exec sleep 60 > /dev/tcp/${host}/${port}'`;
      await using runtime = runAsProcesses(command, access, {}, { emit() {}, guard });
      const instance = await runtime.addInstance(() => {});
      expect((await refusal.promise).message).toContain(`"allow-host: ${host}"`);
      expect(instance.pid()).toBeUndefined();
    },
  );
});

/**
 * A gate for all connections of one client. All clients of a broker share its link, so a network fault for a
 * single client has to happen on the client's side.
 */
import { Socket } from 'node:net';
import type { ISocketFactory } from 'kafkajs';
import { openSocket } from './security.ts';

export type Gate = ReturnType<typeof connectionGate>;

export function connectionGate() {
  const connected = new Set<Socket>();
  let isOpen = true;
  let refused = 0;
  return {
    sockets(options: Parameters<ISocketFactory>[0]) {
      const { host, port } = options;
      if (!isOpen) {
        refused++;
        return new Socket().destroy(networkError('ECONNREFUSED', `connect ${host}:${port}`));
      }
      const socket = openSocket(options);
      // kafkajs disconnects a dead socket again and again, and adds a listener each time.
      socket.setMaxListeners(0);
      socket.once('close', () => connected.delete(socket));
      socket.once('connect', () => {
        connected.add(socket);
        // The gate was closed while the socket connected.
        if (!isOpen) socket.destroy(networkError('ECONNRESET', 'read'));
      });
      return socket;
    },
    /** Resets every connection, and refuses new ones. @returns the number of connections that were open */
    async close() {
      isOpen = false;
      refused = 0;
      const { size } = connected;
      for (const socket of connected) socket.destroy(networkError('ECONNRESET', 'read'));
      return size;
    },
    async open() {
      isOpen = true;
    },
    connections: () => connected.size,
    /** The number of refused connections since the gate was last closed. */
    refused: () => refused,
  };
}

/** Like Node's own errors. Without an error the client would wait for its request timeouts. */
function networkError(code: string, call: string): Error {
  return Object.assign(new Error(`${call} ${code}`), { code });
}

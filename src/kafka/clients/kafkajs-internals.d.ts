/** The internal parts of kafkajs that kafkajs-fixes.ts and kafkajs-budget.ts change. */
declare module 'kafkajs/src/network/requestQueue/index.js' {
  export default class RequestQueue {
    scheduleCheckPendingRequests(this: { pending: unknown[] }): void;
  }
}
declare module 'kafkajs/src/consumer/runner.js' {
  export default class Runner {
    fetch(this: { running: boolean }, nodeId: string): Promise<unknown[]>;
  }
}
declare module 'kafkajs/src/network/connection.js' {
  export default class Connection {
    /** `host:port` */
    broker: string;
    connectionTimeout: number;
    sasl: object | null;
    socket: import('node:net').Socket | undefined;
    socketFactory: import('kafkajs').ISocketFactory;
    isConnected(): boolean;
    isAuthenticated(): boolean;
    connect(): Promise<unknown>;
    send(request: object): Promise<unknown>;
  }
}

/** An `import` of node:http would also load Node's WebSocket, which takes as long as the start of Node. */
import { deferPackage } from './defer.ts';

export const http = deferPackage<typeof import('node:http')>('node:http');
export const https = deferPackage<typeof import('node:https')>('node:https');

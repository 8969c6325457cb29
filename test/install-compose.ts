/**
 * Installs Docker Compose into the cache of this user unless the machine has it, and prints a PATH with it.
 */
import { addToPath, findCompose } from './live/find-compose.ts';

const compose = await findCompose();
if ('missing' in compose) throw new Error(compose.missing);
console.log(addToPath(compose.command));

/** A user who runs kafka-chaos against this Kubernetes, and has no Docker engine. */
import { createUserFolder } from '../real-world/user-folder.ts';

export type User = ReturnType<typeof createUser>;

/**
 * Call it in a test. The user's folder, with cluster.yaml and the state of kafka-chaos, is removed when the
 * test ends.
 */
export const createUser = (variables: Record<string, string> = {}) =>
  createUserFolder({ KUBECONFIG: process.env.KUBECONFIG!, ...variables });

/** Matches a message of the source, also at the beginning of a sentence. */
export const quote = (text: string) => new RegExp(RegExp.escape(text), 'i');

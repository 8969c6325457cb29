export type DockerError = Error & { statusCode?: number };

/** Returns a handler for `catch` that ignores Docker's errors with this status and message. */
export function ignoreStatus(status: number, message = /^/): (error: DockerError) => undefined {
  return (error) => {
    if (error.statusCode !== status || !message.test(error.message)) throw error;
  };
}

/** How a command gets to the Kubernetes of the tests. */
export interface Kubernetes extends AsyncDisposable {
  /** Goes before the command. */
  prefix: string[];
  /** Is added to the command's environment. */
  env: Record<string, string>;
}

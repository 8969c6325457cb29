export interface Language {
  extension: string;
  needs: { program: string; package: string }[];
  /**
   * The folder has the source files `billing` and `settings`.
   * @param others further packages, each with its version
   */
  build(cwd: string, name: string, version: string, others: readonly string[]): Promise<void>;
  getCommand(folder: string): string[];
}

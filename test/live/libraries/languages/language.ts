export interface Language {
  extension: string;
  needs: { program: string; package: string }[];
  /**
   * The folder has the source files `billing` and `settings`.
   * @param others further packages, each with its version
   * @param isOld whether the version is not the current one of the library
   */
  build(cwd: string, name: string, version: string, others: readonly string[], isOld: boolean): Promise<void>;
  getCommand(folder: string): string[];
}

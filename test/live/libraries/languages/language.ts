export interface Language {
  extension: string;
  needs: { program: string; package: string }[];
  /** The folder has the source files `billing` and `settings`. */
  build(cwd: string, name: string, version: string): Promise<void>;
  getCommand(folder: string): string[];
}

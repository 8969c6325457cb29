/** Images are built for the CPUs of the engine, which may run on another machine. */
import type Docker from 'dockerode';

/** The name of this machine's architecture in Docker and Go. */
export const localArchitecture: string = process.arch === 'x64' ? 'amd64' : process.arch;

/** Returns the name that Docker and Go use, such as amd64 or arm64. */
export async function readArchitecture(docker: Docker): Promise<string> {
  return (await docker.version()).Arch;
}

export async function readDebianArchitecture(docker: Docker): Promise<string> {
  const architecture = await readArchitecture(docker);
  return architecture === 'ppc64le' ? 'ppc64el' : architecture;
}

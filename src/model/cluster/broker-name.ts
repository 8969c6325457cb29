export type WithNodes = {
  cluster: { nodes: readonly { name: string; id: number; roles: readonly string[] }[] };
};

export function brokerName({ cluster }: WithNodes, id: number | null): string {
  if (id === null) return 'no leader';
  const node = cluster.nodes.find((each) => each.id === id && each.roles.includes('broker'));
  return node?.name ?? `broker ${id}`;
}

/** @param host a name or an address */
export const isLoopback = (host: string): boolean => /^(localhost|127\.[\d.]+|\[::1\]|::1)$/.test(host);

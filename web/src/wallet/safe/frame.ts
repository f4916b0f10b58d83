// Detects whether the page runs as a Safe App, in a frame of the web app of Safe, the multisig wallet.

/** Safe's origin. The gateway writes it into the page if the operator allows that frame. */
export const safeOrigin = document.getElementById("safe-origin")?.getAttribute("content") ?? undefined;

export const isInSafe = safeOrigin !== undefined && parent !== self;

const MARK = "__Host-dao_framed=1";

/** Asks the gateway for cookies that work in this frame. Returns false if the browser blocks those too. */
export function requestPartitionedCookies(): boolean {
  // biome-ignore lint/suspicious/noDocumentCookie: some supported browsers lack the Cookie Store API
  document.cookie = `${MARK}; Path=/; Max-Age=31536000; Secure; SameSite=None; Partitioned`;
  return document.cookie.includes(MARK);
}

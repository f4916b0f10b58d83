// Exchanges an e-mailed personal link for an access token, and exchanges it again when the token expires.
import { networkProblem } from "../problem";

/** Renew a token that expires within this many milliseconds. */
const RENEW_MARGIN_MS = 20_000;
/** All requests wait for one renewal, so it must not hang on a connection that a locked phone has lost. */
const RENEW_TIMEOUT_MS = 15_000;

/**
 * Exchanges the link by `request`. `token(isRefused)` returns a valid access token, and renews it if the server
 * rejected the last one. `onFailure` is called if a renewal fails; the next request then tries again.
 */
export async function openLink<G extends { accessToken: string; expiresIn: number }>(
  request: (signal: AbortSignal) => Promise<{ data: G }>,
  onFailure: (problem: unknown) => void,
  onRenewed?: (grant: G) => void,
): Promise<{ grant: G; token(isRefused: boolean): Promise<string> }> {
  const exchange = async () => {
    const askedAt = Date.now();
    const controller = new AbortController();
    const timer = setTimeout(() => controller.abort(), RENEW_TIMEOUT_MS);
    try {
      const { data } = await request(controller.signal);
      return { grant: data, until: askedAt + data.expiresIn * 1000 };
    } catch (cause) {
      throw controller.signal.aborted ? networkProblem(cause) : cause;
    } finally {
      clearTimeout(timer);
    }
  };
  let current = await exchange();
  let renewal: Promise<void> | undefined;
  const renew = async () => {
    try {
      current = await exchange();
      onRenewed?.(current.grant);
    } catch (problem) {
      onFailure(problem);
      throw problem;
    } finally {
      renewal = undefined;
    }
  };
  const token = async (isRefused: boolean) => {
    if (isRefused || current.until - RENEW_MARGIN_MS < Date.now()) {
      renewal ??= renew();
      await renewal;
    }
    return current.grant.accessToken;
  };
  return { grant: current.grant, token };
}

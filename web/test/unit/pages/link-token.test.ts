// Tests how the token of a personal link is renewed.
import { beforeEach, expect, it, vi } from "vitest";
import { openLink } from "../../../src/api/account/link-token";

const granted = (accessToken: string) => ({ data: { accessToken, expiresIn: 600 } });

beforeEach(() => {
  vi.useFakeTimers();
  return () => vi.useRealTimers();
});

it("renews once for all requests of a phone that was locked", async () => {
  const request = vi.fn().mockResolvedValueOnce(granted("first")).mockResolvedValue(granted("second"));
  const { token } = await openLink(request, vi.fn());
  expect(await token(false)).toBe("first");

  vi.setSystemTime(Date.now() + 3_600_000);

  expect(await Promise.all([token(false), token(false), token(true)])).toEqual(["second", "second", "second"]);
  expect(request).toHaveBeenCalledTimes(2);
});

it("gives up a renewal that hangs, and tries again with the next request", async () => {
  const hanging = (signal: AbortSignal) => new Promise((_, fail) => signal.addEventListener("abort", fail));
  const request = vi
    .fn()
    .mockResolvedValueOnce(granted("first"))
    .mockImplementationOnce(hanging)
    .mockResolvedValue(granted("second"));
  const { token } = await openLink(request, vi.fn());

  const lost = token(true).catch((problem) => problem.code);
  await vi.runAllTimersAsync();

  expect(await lost).toBe("no-answer");
  expect(await token(true)).toBe("second");
});

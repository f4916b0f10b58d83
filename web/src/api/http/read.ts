import { accessToken, renew } from "../account/session";
import { noAnswer, readProblem } from "../problem";

/** Reads what is not JSON, such as a table or a stream, with the rights of the person. Errors are a `Problem`. */
export async function read(address: string, headers: Record<string, string>, signal?: AbortSignal): Promise<Response> {
  const ask = (token: string | null) =>
    fetch(address, {
      headers: { ...headers, ...(token && { Authorization: `Bearer ${token}` }) },
      signal: signal ?? null,
    }).catch((cause) => {
      throw signal?.aborted ? cause : noAnswer(cause);
    });
  const token = await accessToken(address);
  const first = await ask(token);
  const response = first.status === 401 && token !== null ? await ask(await renew(address)) : first;
  if (!response.ok && response.status !== 304) {
    throw await readProblem(response);
  }
  return response;
}

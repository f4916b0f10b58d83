import { networkProblem, readProblem } from "../problem";

/** Fetches `/log/<path>` from the public transparency log, without an access token. Throws a `Problem`. */
export async function fetchLog(path: string): Promise<Response> {
  const response = await fetch(`/log/${path}`).catch((cause) => Promise.reject(networkProblem(cause)));
  if (!response.ok) {
    throw await readProblem(response);
  }
  return response;
}

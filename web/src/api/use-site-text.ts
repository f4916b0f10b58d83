import { useEffect, useState } from "preact/hooks";
import type { Loaded } from "../loaded";
import { networkProblem, type Problem, readProblem } from "./problem";

/** Loads a static text of the site, such as the imprint. */
export function useSiteText(address: string): Loaded<string> {
  const [data, setData] = useState<string | null>(null);
  const [problem, setProblem] = useState<Problem | null>(null);
  useEffect(() => {
    read(address).then(setData, setProblem);
  }, [address]);
  // A changed text has a new URL, which only a reloaded page knows.
  return { data, problem, reload: () => location.reload() };
}

async function read(address: string): Promise<string> {
  const response = await fetch(address).catch((cause) => {
    throw networkProblem(cause);
  });
  if (!response.ok) {
    throw await readProblem(response);
  }
  return response.text();
}

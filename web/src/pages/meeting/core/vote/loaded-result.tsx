import { useEffect } from "preact/hooks";
import type { Problem } from "../../../../api/problem";
import { useGet } from "../../../../api/queries";
import { Await } from "../../../../components/loading/await";
import { Skeleton } from "../../../../components/loading/skeleton";
import type { Rules } from "../../../../count/model";
import type { WeightScale } from "../../../../i18n/weights";
import { ResultView } from "../../../../results/result-view";

interface Props {
  id: string;
  /** The proposal's data, if the caller has it. Avoids a request. */
  known?: (WeightScale & { rules: Rules | null; voted?: number }) | null;
}

/** Loads and shows a result. It retries by itself, because a projector has no one to press a button. */
export default function LoadedResult({ id, known }: Props) {
  const proposal = useGet(known ? null : "/api/v1/proposals/{id}", { path: { id } });
  const result = useGet("/api/v1/proposals/{id}/result", { path: { id } });
  const { problem, reload } = proposal.problem ? proposal : result;
  // The event stream can report the close before the database replica has the result.
  const isEarly = ["result-not-ready", "result-sealed"].includes((problem as Problem | null)?.code ?? "");
  useEffect(() => {
    const timer = problem ? setTimeout(reload, isEarly ? 500 : 3000) : undefined;
    return () => clearTimeout(timer);
  }, [problem, isEarly, reload]);
  const vote = known ?? proposal.data;
  const isInHall = (proposal.data?.meeting?.form ?? "POSTAL") !== "POSTAL";
  const hall = known?.voted !== undefined ? known : isInHall ? {} : undefined;
  return (
    <Await
      of={{ data: vote && result.data, problem: isEarly ? null : problem, reload }}
      fallback={<Skeleton rows={1} lines={3} />}
    >
      {(data) => <ResultView {...data} rules={vote?.rules ?? {}} scale={vote ?? {}} hall={hall} />}
    </Await>
  );
}

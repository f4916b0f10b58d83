import { lazy } from "../../../../components/loading/lazy";
import { Skeleton } from "../../../../components/loading/skeleton";

const Markdown = lazy(() => import("../../../../components/text/markdown"), [], <Skeleton rows={1} />, "at-once");

/** The text of an item, which may have only a title. */
export function ItemText({ of: { body } }: { of: { body: string } }) {
  return body.trim() === "" ? null : <Markdown>{body}</Markdown>;
}

// Filters a list of proposals by label.
import { useRef } from "preact/hooks";
import { Icon } from "../../components/picture/icon";

const MAX_TOPICS = 8;

/** The labels that the list has shown so far. They stay while it is filtered. */
export function useTopics(proposals: readonly { labels: readonly string[] }[]): string[] {
  const known = useRef(new Set<string>());
  for (const label of proposals.flatMap(({ labels }) => labels)) {
    known.current.add(label);
  }
  return [...known.current].slice(0, MAX_TOPICS);
}

export function ChosenTopic({ label, onRemove }: { label: string; onRemove(): void }) {
  return (
    <p class="topics">
      <button type="button" class="topic fact" aria-pressed="true" onClick={onRemove}>
        <bdi>{label}</bdi>
        <Icon name="close" />
      </button>
    </p>
  );
}

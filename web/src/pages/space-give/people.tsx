import { useEffect, useRef, useState } from "preact/hooks";
import { account } from "../../api/account/session";
import { usePerson } from "../../api/names";
import { useGet } from "../../api/use";
import { Field } from "../../parts/form/field";
import { useSteady } from "../../parts/loading/loaded";
import { Icon } from "../../parts/picture/icon";
import { Person } from "../../parts/picture/person";
import { words } from "../../words/words";
import type { Scope } from "../space-vote/scope";
import { type Choice, withoutPerson, withPerson } from "./choice";

const text = words<typeof import("../../words/delegation.en.json")>("delegation");
const PAUSE = 300;
const MOST = 20;

interface Props {
  slug: string;
  scope: Scope;
  chosen: readonly Choice[];
  onChange(chosen: readonly Choice[]): void;
}

/** Finds members and shows who was chosen. Before anything is typed, it offers those whom others trust with this. */
export function People({ slug, scope, chosen, onChange }: Props) {
  const [q, setQ] = useState("");
  const timer = useRef<ReturnType<typeof setTimeout>>();
  useEffect(() => () => clearTimeout(timer.current), []);
  const type = (event: Event) => {
    const { value } = event.target as HTMLInputElement;
    clearTimeout(timer.current);
    timer.current = setTimeout(() => setQ(value.trim()), PAUSE);
  };
  const found = useFound(slug, scope, q);
  const others = found?.filter(({ id }) => id !== account.value?.id);
  const offered = others?.filter(({ id }) => chosen.every((one) => one.id !== id)) ?? [];
  const add = (id: string) => onChange(withPerson(chosen, id));
  return (
    <div class="stack">
      {chosen.length > 0 && (
        <ul class="trusted" aria-label={text("chosen")}>
          {chosen.map((one) => (
            <li key={one.id}>
              <Chosen
                of={one}
                hasPart={chosen.length > 1 || one.percent < 100}
                onChange={(percent) => onChange(chosen.map((other) => (other === one ? { ...one, percent } : other)))}
                onRemove={() => onChange(withoutPerson(chosen, one.id))}
              />
            </li>
          ))}
        </ul>
      )}
      {chosen.length < MOST && (
        <>
          <Field
            name="who"
            label={text(chosen.length > 0 ? "who.more" : "who")}
            hint={text("who.hint")}
            type="search"
            autocomplete="off"
            onInput={type}
            onKeyDown={(event) => event.key === "Enter" && event.preventDefault()}
          />
          <p class="small quiet" role="status">
            {q && others?.length === 0 ? text("who.none") : !q && offered.length > 0 ? text("who.trusted") : ""}
          </p>
          <ul class="offered">
            {offered.slice(0, 6).map(({ id, name }) => (
              <li key={id}>
                <button type="button" class="button" onClick={() => add(id)}>
                  <Icon name="plus" />
                  {name ? <span dir="auto">{name}</span> : <Name id={id} />}
                </button>
              </li>
            ))}
          </ul>
        </>
      )}
    </div>
  );
}

/** Members who fit what was typed; else those who vote for most others, of whom only the ids are known. Undefined while it loads. */
function useFound(slug: string, scope: Scope, q: string): { id: string; name: string | null }[] | undefined {
  const path = { idOrSlug: slug };
  const members = useSteady(useGet(q ? "/api/v1/spaces/{idOrSlug}/members" : null, { path, query: { q, limit: 10 } }));
  const { topic, proposalId } = scope;
  const trusted = useGet("/api/v1/spaces/{idOrSlug}/delegates", {
    path,
    query: { limit: 10, topic: topic || undefined, proposalId },
  });
  return q
    ? members.data?.items.map(({ userId, displayName }) => ({ id: userId, name: displayName }))
    : trusted.data?.items.map(({ userId }) => ({ id: userId, name: null }));
}

interface ChosenProps {
  of: Choice;
  /** Whether the person gets a part only, and how much can be set. */
  hasPart: boolean;
  onChange(percent: number): void;
  onRemove(): void;
}

function Chosen({ of: { id, percent }, hasPart, onChange, onRemove }: ChosenProps) {
  const person = usePerson(id);
  const name = person?.displayName ?? "";
  return (
    <div class="card row">
      <Person id={id} name={name} picture={person?.avatar} />
      {hasPart && (
        <label class="part">
          <input
            type="number"
            name={`part-${id}`}
            aria-label={text("part.label", { name })}
            value={percent}
            min={1}
            max={100}
            step={0.01}
            required
            onChange={(event) => onChange(Number(event.currentTarget.value))}
          />
          %
        </label>
      )}
      <button type="button" class="icon-button" aria-label={text("remove", { name })} onClick={onRemove}>
        <Icon name="close" />
      </button>
    </div>
  );
}

function Name({ id }: { id: string }) {
  return <span dir="auto">{usePerson(id)?.displayName ?? "\u00a0"}</span>;
}

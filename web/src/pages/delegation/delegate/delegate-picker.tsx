import { useEffect, useRef, useState } from "preact/hooks";
import { account } from "../../../api/account/session";
import { usePerson } from "../../../api/lookups";
import { useGet } from "../../../api/queries";
import { Button } from "../../../components/form/button";
import { Field } from "../../../components/form/field";
import { usePreviousWhileLoading } from "../../../components/loading/await";
import { Person } from "../../../components/picture/avatar";
import { Icon } from "../../../components/picture/icon";
import { messages } from "../../../i18n/messages";
import type { DelegationScope } from "../scope";
import { addDelegate, type DelegateShare, removeDelegate } from "./shares";

const text = messages<typeof import("../../../i18n/delegation.en.json")>("delegation");
const DEBOUNCE_MS = 300;
const MAX_DELEGATES = 20;

interface Props {
  slug: string;
  scope: DelegationScope;
  chosen: readonly DelegateShare[];
  onChange(chosen: readonly DelegateShare[]): void;
}

/** Searches members to delegate to, and lists the chosen ones. Without a search it suggests the top delegates. */
export function DelegatePicker({ slug, scope, chosen, onChange }: Props) {
  const [q, setQ] = useState("");
  const timer = useRef<ReturnType<typeof setTimeout>>();
  useEffect(() => () => clearTimeout(timer.current), []);
  const onSearchInput = (event: Event) => {
    const { value } = event.target as HTMLInputElement;
    clearTimeout(timer.current);
    timer.current = setTimeout(() => setQ(value.trim()), DEBOUNCE_MS);
  };
  const found = useCandidates(slug, scope, q);
  const others = found?.filter(({ id }) => id !== account.value?.id);
  const offered = others?.filter(({ id }) => chosen.every((one) => one.id !== id)) ?? [];
  const add = (id: string) => onChange(addDelegate(chosen, id));
  return (
    <div class="stack">
      {chosen.length > 0 && (
        <ul class="trusted" aria-label={text("chosen")}>
          {chosen.map((one) => (
            <li key={one.id}>
              <ChosenDelegate
                of={one}
                hasShareInput={chosen.length > 1 || one.percent < 100}
                onChange={(percent) => onChange(chosen.map((other) => (other === one ? { ...one, percent } : other)))}
                onRemove={() => onChange(removeDelegate(chosen, one.id))}
              />
            </li>
          ))}
        </ul>
      )}
      {chosen.length < MAX_DELEGATES && (
        <>
          <Field
            name="who"
            label={text(chosen.length > 0 ? "who.more" : "who")}
            type="search"
            autocomplete="off"
            onInput={onSearchInput}
            onKeyDown={(event) => event.key === "Enter" && event.preventDefault()}
          />
          <p class="small quiet" role="status">
            {q && others?.length === 0 ? text("who.none") : !q && offered.length > 0 ? text("who.trusted") : ""}
          </p>
          <ul class="offered">
            {offered.slice(0, 6).map(({ id, name }) => (
              <li key={id}>
                <Button
                  icon="plus"
                  label={name ? <span dir="auto">{name}</span> : <DelegateName id={id} />}
                  onClick={() => add(id)}
                />
              </li>
            ))}
          </ul>
        </>
      )}
    </div>
  );
}

/** The search results or, without a query, the top delegates (with null names). Undefined while loading. */
function useCandidates(
  slug: string,
  scope: DelegationScope,
  q: string,
): { id: string; name: string | null }[] | undefined {
  const path = { idOrSlug: slug };
  const members = usePreviousWhileLoading(
    useGet(q ? "/api/v1/spaces/{idOrSlug}/members" : null, { path, query: { q, limit: 10 } }),
  );
  const { topic, proposalId } = scope;
  const topDelegates = useGet("/api/v1/spaces/{idOrSlug}/delegates", {
    path,
    query: { limit: 10, topic: topic || undefined, proposalId },
  });
  return q
    ? members.data?.items.map(({ userId, displayName }) => ({ id: userId, name: displayName }))
    : topDelegates.data?.items.map(({ userId }) => ({ id: userId, name: null }));
}

interface ChosenProps {
  of: DelegateShare;
  hasShareInput: boolean;
  onChange(percent: number): void;
  onRemove(): void;
}

function ChosenDelegate({ of: { id, percent }, hasShareInput, onChange, onRemove }: ChosenProps) {
  const person = usePerson(id);
  const name = person?.displayName ?? "";
  return (
    <div class="card row">
      <Person id={id} name={name} picture={person?.avatar} />
      {hasShareInput && (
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

function DelegateName({ id }: { id: string }) {
  return <span dir="auto">{usePerson(id)?.displayName ?? "\u00a0"}</span>;
}

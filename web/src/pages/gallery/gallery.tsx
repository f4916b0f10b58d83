import { useState } from "preact/hooks";
import { Problem } from "../../api/problem";
import { ActionButton } from "../../components/form/action-button";
import { Button } from "../../components/form/button";
import { ChoiceGroup, Field, Select, TextArea } from "../../components/form/field";
import { Form } from "../../components/form/form";
import { EmptyState } from "../../components/list/empty-state";
import { FilterSelect } from "../../components/list/filter-select";
import { SearchField } from "../../components/list/search-field";
import { VoteCardView } from "../../components/list/vote-card-view";
import { ErrorNotice } from "../../components/loading/error-notice";
import { Skeleton } from "../../components/loading/skeleton";
import { confirm, Dialog } from "../../components/overlay/dialog";
import { Menu } from "../../components/overlay/menu";
import { toast } from "../../components/overlay/toast";
import { Notice } from "../../components/page/notice";
import { Page, Section } from "../../components/page/page";
import { Tabs } from "../../components/page/tabs";
import { Avatar, Person } from "../../components/picture/avatar";
import { Icon } from "../../components/picture/icon";
import { ProgressBar } from "../../components/picture/progress-bar";
import { Badge, StateBadge } from "../../components/text/badge";
import { CopyButton } from "../../components/text/copy-button";
import Markdown from "../../components/text/markdown";
import { MarkdownEditor } from "../../components/text/markdown-editor";
import { RelativeTime, Time } from "../../components/text/time";
import { VoteRules } from "../../rules/vote-rules";
import { FILES, MARKDOWN, PEOPLE, STATES, TURNOUT } from "./sample-data";
import { TableExample } from "./table-example";
import { UndoExample } from "./undo-example";
import VotingExamples from "./voting-examples";

const HOUR_MS = 3_600_000;
const fromNow = (hours: number) => new Date(Date.now() + hours * HOUR_MS).toISOString();

/** The component gallery at /parts: every shared component in its states. Only development builds have it. */
export default function GalleryPage() {
  return (
    <Page
      title="Parts"
      above="For developers"
      lead="What pages are made of. Look here before you write something new."
      actions={<CopyButton value="npm start" label="CopyButton" />}
    >
      <Section title="Buttons">
        <Buttons />
      </Section>
      <Section title="Tabs">
        <Tabs
          label="Harbour Collective"
          tabs={[
            { href: "/parts", label: "Proposals", count: 14, isCurrent: true },
            { href: "/parts?members", label: "Members", count: 1250, isCurrent: false },
            { href: "/parts?rules", label: "Rules", isCurrent: false },
          ]}
        />
      </Section>
      <Section title="StateBadge, Badge">
        <p class="row">
          {STATES.map((state) => (
            <StateBadge key={state} system="basic" state={state} />
          ))}
          <Badge>Label</Badge>
        </p>
      </Section>
      <Section title="VoteCard">
        <ul class="cards two">
          {STATES.slice(2, 8).map((state, i) => (
            <li key={state}>
              <VoteCardView
                id={state}
                title={i === 1 ? "ميزانية الحديقة المشتركة" : `A vote that is ${state.toLowerCase()}`}
                space="Harbour Collective"
                state={state}
                startsAt={fromNow(30)}
                endsAt={fromNow(i < 2 ? 5 + i * 50 : -40)}
                system="basic"
                summary={{ voted: i % 2 === 1, hidden: i === 2, standing: i === 2 ? null : TURNOUT }}
              />
            </li>
          ))}
        </ul>
      </Section>
      <Section title="Person, Avatar">
        <div class="row">
          {PEOPLE.map((name) => (
            <Person key={name} id={name} name={name} />
          ))}
          <Avatar id="Ada" name="Ada Okafor" size="large" />
        </div>
      </Section>
      <Section title="Pictures and files in a text">
        <Markdown>{FILES}</Markdown>
      </Section>
      <Section title="Time, RelativeTime">
        <p>
          <Time at={fromNow(30)} zone="Asia/Tokyo" />
        </p>
        <p>
          <Time at={fromNow(30)} /> · <RelativeTime at={fromNow(30)} /> · <RelativeTime at={fromNow(-0.2)} />
        </p>
      </Section>
      <Section title="ProgressBar">
        <div class="stack">
          {(["primary", "accent", "good", "danger", "quiet"] as const).map((tone, i) => (
            <ProgressBar key={tone} label={tone} part={String(80 - i * 15)} whole="100" goal={0.5} tone={tone} />
          ))}
        </div>
      </Section>
      <Section title="Form, Field, TextArea, Select, ChoiceGroup">
        <ExampleForm />
      </Section>
      <Section title="SearchField, FilterSelect">
        <div class="filters">
          <SearchField label="Search the parts" value="" onSearch={(text) => toast(`Searched: ${text}`)} />
          <FilterSelect label="State" value="" onChange={(state) => toast(`Filtered: ${state}`)}>
            <option value="">In any state</option>
            <option value="OPEN">Open</option>
          </FilterSelect>
        </div>
      </Section>
      <Section title="MarkdownEditor">
        <ExampleEditor />
      </Section>
      <Section title="ActionButton: waits for the server, and says why it failed">
        <p class="row">
          <ActionButton onPress={() => new Promise((done) => setTimeout(done, 1500))}>Takes a moment</ActionButton>
          <ActionButton onPress={() => Promise.reject(new Problem("own-proposal", 403, ""))}>Fails</ActionButton>
        </p>
      </Section>
      <Section title="VoteRules">
        <VoteRules system="ranked-choice" rules={{ visibility: "HIDDEN_UNTIL_CLOSE" }} />
      </Section>
      <Section title="ListItem, FormButton, Disclosure, UndoNotice">
        <UndoExample />
      </Section>
      <Section title="EmptyState, Notice, ErrorNotice, Skeleton">
        <div class="stack">
          <EmptyState icon="vote" title="No proposal yet">
            <p class="quiet">Say what belongs here, and offer the first step.</p>
            <Button kind="primary" label="Write a proposal" />
          </EmptyState>
          <ErrorNotice problem={new Problem("unavailable", 503, "", [], 9)} reload={() => {}} />
          <ErrorNotice problem={new Problem("not-found", 404, "")} />
          <Notice icon="clock">What people must know before they go on.</Notice>
          <Skeleton rows={2} lines={3} />
        </div>
      </Section>
      <Section title="Table: cards on a phone">
        <TableExample />
      </Section>
      <Section title="Markdown">
        <Markdown>{MARKDOWN}</Markdown>
      </Section>
      <VotingExamples />
    </Page>
  );
}

function Buttons() {
  const [isOpen, setOpen] = useState(false);
  const ask = async () => {
    const body = <p>Members can no longer vote on it. This cannot be undone.</p>;
    const yes = await confirm({ title: "Withdraw the proposal?", body, action: "Withdraw", isDangerous: true });
    toast(yes ? "You said yes" : "You said no", yes ? "good" : "danger");
  };
  return (
    <div class="row">
      <Button kind="primary" label="Primary, toast" onClick={() => toast("Your vote is stored")} />
      <Button label="Dialog" onClick={() => setOpen(true)} />
      <Button kind="danger" label="confirm" onClick={ask} />
      <Button kind="small" label="Small" />
      <Button kind="primary" label="Being sent" aria-busy="true" />
      <Button label="Disabled" disabled />
      <Menu label="More" button={<Icon name="plus" />}>
        <li>
          <a href="/parts">Members</a>
        </li>
        <li>
          <button type="button">A button</button>
        </li>
      </Menu>
      {isOpen && (
        <Dialog title="A dialog" onClose={() => setOpen(false)}>
          <Field name="inside" label="It keeps the focus inside" />
        </Dialog>
      )}
    </div>
  );
}

function ExampleEditor() {
  const [value, setValue] = useState("We plant **forty** trees.");
  return (
    <MarkdownEditor name="body" label="Editor" hint="With buttons and a preview" value={value} onChange={setValue} />
  );
}

function ExampleForm() {
  const refuse = async () => {
    const fields = [{ field: "slug", rule: "unique", message: "" }];
    throw new Problem("malformed-request", 400, "", fields);
  };
  return (
    <Form action="Send" onSubmit={refuse} draft="parts" secondaryAction={<a href="/parts">Something else</a>}>
      <Field name="slug" label="Field" hint="The hint says what to write, with an example: harbour" required />
      <Field name="email" label="Field with an e-mail address" type="email" defaultValue="ada@" />
      <TextArea name="text" label="TextArea" hint="What you write is kept until it was sent." minLength={10} />
      <Select name="zone" label="Select">
        <option>Europe/Lisbon</option>
        <option>Asia/Amman</option>
      </Select>
      <ChoiceGroup
        name="joining"
        label="Choices"
        value={["OPEN"]}
        options={[
          { value: "OPEN", label: "Everyone can join", hint: "Good for neighbourhoods" },
          { value: "REQUEST", label: "People ask, and you decide" },
        ]}
      />
    </Form>
  );
}

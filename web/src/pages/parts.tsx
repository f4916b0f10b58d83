import { useState } from "preact/hooks";
import { Problem } from "../api/problem";
import { Choices, Field, Select, TextArea } from "../parts/form/field";
import { Form } from "../parts/form/form";
import { Press } from "../parts/form/press";
import { Empty } from "../parts/list/empty";
import { Filter } from "../parts/list/filter";
import { Search } from "../parts/list/search";
import { VoteCardView } from "../parts/list/vote-card";
import { Failure } from "../parts/loading/failure";
import { Skeleton } from "../parts/loading/skeleton";
import { Notice } from "../parts/page/notice";
import { Page, Section } from "../parts/page/page";
import { Tabs } from "../parts/page/tabs";
import { Icon } from "../parts/picture/icon";
import { Avatar, Person } from "../parts/picture/person";
import { Progress } from "../parts/picture/progress";
import { Badge, StateBadge } from "../parts/text/badge";
import { CopyButton } from "../parts/text/copy";
import { Editor } from "../parts/text/editor";
import Markdown from "../parts/text/markdown";
import { RelativeTime, Time } from "../parts/text/time";
import { confirm, Dialog } from "../parts/window/dialog";
import { Menu } from "../parts/window/menu";
import { toast } from "../parts/window/toast";
import { VoteRules } from "../rules/vote-rules";
import { Changes } from "./parts/changes";
import { FILES, MARKDOWN, PEOPLE, STANDING, STATES } from "./parts/examples";
import { Table } from "./parts/table";
import Voting from "./parts/voting";

const HOUR = 3_600_000;
const fromNow = (hours: number) => new Date(Date.now() + hours * HOUR).toISOString();

/** For developers: all parts in all states. Their names are the titles here. */
export default function Parts() {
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
            <StateBadge key={state} state={state} />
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
                author="Mei Tanaka"
                summary={{ voted: i % 2 === 1, hidden: i === 2, standing: i === 2 ? null : STANDING }}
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
      <Section title="Progress">
        <div class="stack">
          {(["primary", "accent", "good", "danger", "quiet"] as const).map((tone, i) => (
            <Progress key={tone} label={tone} part={String(80 - i * 15)} whole="100" goal={0.5} tone={tone} />
          ))}
        </div>
      </Section>
      <Section title="Form, Field, TextArea, Select, Choices">
        <ExampleForm />
      </Section>
      <Section title="Search, Filter">
        <div class="filters">
          <Search label="Search the parts" value="" onSearch={(text) => toast(`Searched: ${text}`)} />
          <Filter label="State" value="" onChange={(state) => toast(`Filtered: ${state}`)}>
            <option value="">In any state</option>
            <option value="OPEN">Open</option>
          </Filter>
        </div>
      </Section>
      <Section title="Editor">
        <ExampleEditor />
      </Section>
      <Section title="Press: waits for the server, and says why it failed">
        <p class="row">
          <Press onPress={() => new Promise((done) => setTimeout(done, 1500))}>Takes a moment</Press>
          <Press onPress={() => Promise.reject(new Problem("own-proposal", 403, ""))}>Fails</Press>
        </p>
      </Section>
      <Section title="VoteRules">
        <VoteRules system="ranked-choice" rules={{ visibility: "HIDDEN_UNTIL_CLOSE" }} />
      </Section>
      <Section title="Entry, FormButton, Fold, Done">
        <Changes />
      </Section>
      <Section title="Empty, Notice, Failure, Skeleton">
        <div class="stack">
          <Empty icon="vote" title="No proposal yet">
            <p class="quiet">Say what belongs here, and offer the first step.</p>
            <button type="button" class="button primary">
              Write a proposal
            </button>
          </Empty>
          <Failure problem={new Problem("unavailable", 503, "", [], 9)} again={() => {}} />
          <Failure problem={new Problem("not-found", 404, "")} />
          <Notice icon="clock">What people must know before they go on.</Notice>
          <Skeleton rows={2} lines={3} />
        </div>
      </Section>
      <Section title="Table: cards on a phone">
        <Table />
      </Section>
      <Section title="Markdown">
        <Markdown>{MARKDOWN}</Markdown>
      </Section>
      <Voting />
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
      <button type="button" class="button primary" onClick={() => toast("Your vote is stored")}>
        Primary, toast
      </button>
      <button type="button" class="button" onClick={() => setOpen(true)}>
        Dialog
      </button>
      <button type="button" class="button danger" onClick={ask}>
        confirm
      </button>
      <button type="button" class="button small">
        Small
      </button>
      <button type="button" class="button primary" aria-busy="true">
        Being sent
      </button>
      <button type="button" class="button" disabled>
        Disabled
      </button>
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
  return <Editor name="body" label="Editor" hint="With buttons and a preview" value={value} onChange={setValue} />;
}

function ExampleForm() {
  const refuse = async () => {
    const fields = [{ field: "slug", rule: "unique", message: "" }];
    throw new Problem("malformed-request", 400, "", fields);
  };
  return (
    <Form action="Send" onSend={refuse} draft="parts" beside={<a href="/parts">Something else</a>}>
      <Field name="slug" label="Field" hint="The hint says what to write, with an example: harbour" required />
      <Field name="email" label="Field with an e-mail address" type="email" defaultValue="ada@" />
      <TextArea name="text" label="TextArea" hint="What you write is kept until it was sent." minLength={10} />
      <Select name="zone" label="Select">
        <option>Europe/Lisbon</option>
        <option>Asia/Amman</option>
      </Select>
      <Choices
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

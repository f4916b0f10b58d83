// Builds the voter roll (who could vote, and who did) from an archive that has passed its checks.
import { Archive, type ArchiveSource } from "../verify/files/archive";
import { amountOf, writeAmount } from "./amounts";
import { csvLine } from "./csv";
import type { NamesById } from "./people-file";

export const VOTER_STATUSES = ["voted", "represented", "not voted", "excluded"] as const;
export type VoterStatus = (typeof VOTER_STATUSES)[number];

export interface Voter {
  /** The voter id; for an invitee who has joined, the account id. */
  id: string;
  /** Empty unless it is a vote of token holders. */
  wallet: string;
  /** The own weight as an amount, without proxies. */
  weight: string;
  status: VoterStatus;
  /** Whether the person was invited, and has not joined during the vote. */
  isInvitee: boolean;
}

/** The people of one vote. */
export interface Roll {
  voteId: string;
  title: string;
  endsAt: string;
  weightUnit: string | null;
  /** Whether every member has one vote, whatever the register says. */
  countsHeads: boolean;
  voters: Voter[];
}

/** The archive of one vote within that of a meeting. */
export const nestedArchive = async (meeting: Archive, id: string): Promise<Blob> =>
  new Blob([await meeting.bytes(`${id}.zip`)]);

/** The roll of a vote, or those of the decided votes of a meeting in their order. */
export async function readRolls(source: ArchiveSource): Promise<Roll[]> {
  const archive = await Archive.open(source);
  const rolls = archive.has("vote.json") ? [await rollOf(archive)] : [];
  for (const id of archive.votes.sort()) {
    rolls.push(...(await readRolls(await nestedArchive(archive, id))));
  }
  return rolls.sort((one, other) => Date.parse(one.endsAt) - Date.parse(other.endsAt));
}

async function rollOf(archive: Archive): Promise<Roll> {
  const admitted = new Map<string, string>();
  let frozen: { weightDecimals?: string; weightUnit?: string; invitees?: string; excluded?: string[] } = {};
  for await (const line of archive.lines("records.jsonl")) {
    const record = JSON.parse(line);
    if (record.kind === "INVITEE_ADMITTED") {
      admitted.set(record.inviteeId, record.voterId);
    } else if (record.kind === "ELECTORATE") {
      frozen = record;
    }
  }
  const statuses = await statusesOf(archive);
  const leaves = await archive.allLines("electorate.jsonl");
  const voters = leaves.map((line, at): Voter => {
    const { voterId, address = "", ownWeight } = JSON.parse(line);
    const id = admitted.get(voterId) ?? voterId;
    return {
      id,
      wallet: address,
      weight: amountOf(ownWeight, Math.min(Number(frozen.weightDecimals ?? 0), 99)),
      status: statuses.get(id) ?? "not voted",
      isInvitee: at >= leaves.length - Number(frozen.invitees ?? 0) && id === voterId,
    };
  });
  for (const id of frozen.excluded ?? []) {
    voters.push({ id, wallet: "", weight: "0", status: "excluded", isInvitee: false });
  }
  const { title, rules } = JSON.parse(await archive.text("vote.json"));
  const { proposalId: voteId, endsAt } = JSON.parse(await archive.text("result.json"));
  return {
    voteId,
    title,
    endsAt,
    weightUnit: frozen.weightUnit ?? null,
    countsHeads: !!rules.oneMemberOneVote,
    voters,
  };
}

async function statusesOf(archive: Archive): Promise<Map<string, VoterStatus>> {
  const statuses = new Map<string, VoterStatus>();
  for await (const line of archive.lines("ballots.jsonl")) {
    statuses.set(JSON.parse(line).voterId, "voted");
  }
  for await (const line of archive.lines("flows.jsonl")) {
    const { ownerId, path }: { ownerId: string; path: { delegateId: string }[] } = JSON.parse(line);
    if (!statuses.has(ownerId) && path.some(({ delegateId }) => statuses.get(delegateId) === "voted")) {
      statuses.set(ownerId, "represented");
    }
  }
  return statuses;
}

/** The voter's name, or else the wallet address; empty if neither is known. */
export const voterName = ({ id, wallet }: Voter, names: NamesById): string => names.get(id)?.name ?? wallet;

/** The lines of the file that `./dao verify --voters` writes too. */
export function voterLines(rolls: readonly Roll[], names: NamesById): string[] {
  return [
    `\ufeff${csvLine(["vote", "voterId", "name", "weight", "status"])}`,
    ...rolls.flatMap(({ title, voters }) =>
      voters.map((voter) =>
        csvLine([title, voter.id, voterName(voter, names), writeAmount(voter.weight), voter.status]),
      ),
    ),
  ];
}

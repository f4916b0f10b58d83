// Converts a proposal's Markdown to PDF blocks: headings, paragraphs, tables and pictures. Files appear by name.
import { lexer, type MarkedToken, type Token } from "marked";
import { fileKeyOf } from "../../components/file/file-key";
import { decodeEntities } from "../../components/text/markdown";
import { messages } from "../../i18n/messages";
import { type DiffPiece, diffWords } from "../proposal/versions/diff";
import { stripMarkdown } from "../proposal/versions/text-diff";
import { type Block, paragraphs, tables } from "./blocks";

const text = messages<typeof import("../../i18n/minutes.en.json")>("minutes");

const INDENT = "\u00a0".repeat(4);

export function textBlocks(markdown: string): Block[] {
  return blocksOf(lexer(markdown, { gfm: true }));
}

/** Compares two texts word by word. Both get a trailing line break, so that an added last line is complete. */
export function diffTexts(before: string, after: string): DiffPiece[] {
  return diffWords(`${stripMarkdown(before)}\n`, `${stripMarkdown(after)}\n`);
}

function blocksOf(tokens: readonly Token[]): Block[] {
  return (tokens as MarkedToken[]).flatMap((token) => {
    switch (token.type) {
      case "heading":
        return [...paragraphs(plainText(token.tokens), "SUBHEADING"), ...picturesIn(token.tokens)];
      case "paragraph":
      case "text":
        return inline(token.tokens ?? [token]);
      case "blockquote":
        return blocksOf(token.tokens).flatMap((block) => prefixed(INDENT, block));
      case "list":
        return token.items.flatMap(({ tokens, task, checked }, i) => {
          const marker = token.ordered ? `${Number(token.start) + i}. ` : "• ";
          const box = task ? (checked ? "☑ " : "☐ ") : "";
          return blocksOf(tokens).flatMap((block, line) => prefixed(line === 0 ? marker + box : INDENT, block));
        });
      case "table": {
        const rows = [token.header, ...token.rows];
        return [
          ...tables(rows.map((row) => row.map(({ tokens }) => plainText(tokens)))),
          ...picturesIn(rows.flat().flatMap(({ tokens }) => tokens)),
        ];
      }
      default:
        return paragraphs(plainToken(token));
    }
  });
}

function prefixed(prefix: string, block: Block): Block[] {
  return block.text && block.type !== "PICTURE"
    ? paragraphs(prefix + block.text, block.type)
    : [...paragraphs(prefix), block];
}

/** Converts inline tokens to paragraphs, starting a new one after each picture. */
function inline(tokens: readonly Token[]): Block[] {
  const blocks: Block[] = [];
  let words = "";
  for (const token of tokens) {
    words += plainText([token]);
    const pictures = picturesIn([token]);
    if (pictures.length > 0) {
      blocks.push(...paragraphs(words), ...pictures);
      words = "";
    }
  }
  return [...blocks, ...paragraphs(words)];
}

function picturesIn(tokens: readonly Token[]): Block[] {
  return (tokens as MarkedToken[]).flatMap((token): Block[] => {
    if (token.type !== "image") {
      return "tokens" in token ? picturesIn(token.tokens ?? []) : [];
    }
    const picture = fileKeyOf(token.href);
    return picture
      ? [{ type: "PICTURE", picture, text: paragraphs(decodeEntities(token.text))[0]?.text ?? text("text.picture") }]
      : [];
  });
}

function plainText(tokens: readonly Token[]): string {
  return (tokens as MarkedToken[]).map(plainToken).join("");
}

function plainToken(token: MarkedToken): string {
  switch (token.type) {
    case "text":
      return token.tokens ? plainText(token.tokens) : decodeEntities(token.text).replace(/\n/g, " ");
    case "strong":
    case "em":
      return plainText(token.tokens);
    case "del":
      return text("text.struck", { text: plainText(token.tokens) });
    case "image":
      return fileKeyOf(token.href) ? "" : decodeEntities(token.text);
    case "link":
      return (
        plainText(token.tokens) + (/^https?:/.test(token.href) && token.href !== token.text ? ` (${token.href})` : "")
      );
    default:
      return "text" in token ? token.text : "\n";
  }
}

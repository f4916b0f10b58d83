// Renders users' Markdown safely: as elements, never as an HTML string.
import { lexer, type MarkedToken, type Token, type Tokens } from "marked";
import type { ComponentChildren } from "preact";
import { useMemo } from "preact/hooks";
import { fileKeyOf } from "../file/file-key";
import { Picture } from "../picture/picture";
import { MarkdownFileLink, MarkdownPicture } from "./markdown-files";

interface Props {
  children: string;
  /** Whether single line breaks stay, as in postal addresses. */
  lines?: boolean;
  /** The level of its highest headings. The default is 3, below those of the page and the section. */
  level?: 2 | 3;
}

export default function Markdown({ children, lines = false, level = 3 }: Props) {
  // Only the tokens are memoized. Reused elements would get ids that other components already have.
  const tokens = useMemo(() => tokensOf(children, lines, level), [children, lines, level]);
  return (
    <div class="prose" dir="auto">
      {renderTokens(tokens)}
    </div>
  );
}

export function toElements(text: string, lines = false): ComponentChildren[] {
  return renderTokens(tokensOf(text, lines, 3));
}

function tokensOf(text: string, lines: boolean, level: number): Token[] {
  const tokens = lexer(text, { gfm: true, breaks: lines });
  normalizeHeadings(tokens, level);
  return tokens;
}

/** Closes gaps between heading levels, which confuse users of screen readers. */
function normalizeHeadings(tokens: readonly Token[], highest: number): void {
  const above: number[] = [];
  for (const token of tokens as MarkedToken[]) {
    if (token.type === "heading") {
      while ((above.at(-1) ?? 0) >= token.depth) {
        above.pop();
      }
      above.push(token.depth);
      token.depth = highest + above.length - 1;
    }
  }
}

function renderTokens(tokens: readonly Token[] = []): ComponentChildren[] {
  return tokens.map((token) => renderToken(token as MarkedToken));
}

function renderToken(token: MarkedToken): ComponentChildren {
  switch (token.type) {
    case "heading":
      return heading(token);
    case "paragraph":
      return <p dir="auto">{renderTokens(token.tokens)}</p>;
    case "text":
      return token.tokens ? renderTokens(token.tokens) : decodeEntities(token.text);
    case "strong":
      return <strong>{renderTokens(token.tokens)}</strong>;
    case "em":
      return <em>{renderTokens(token.tokens)}</em>;
    case "del":
      return <del>{renderTokens(token.tokens)}</del>;
    case "codespan":
      return <code>{token.text}</code>;
    case "code":
      return (
        // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll it
        <pre dir="ltr" tabIndex={0}>
          <code>{token.text}</code>
        </pre>
      );
    case "blockquote":
      return <blockquote>{renderTokens(token.tokens)}</blockquote>;
    case "list":
      return list(token);
    case "table":
      return table(token);
    case "link":
      return link(token);
    case "image":
      return image(token);
    case "br":
      return <br />;
    case "hr":
      return <hr />;
    case "checkbox":
      return <input type="checkbox" checked={token.checked} disabled />;
    case "escape":
    case "html":
      return token.text;
    default:
      return null;
  }
}

function heading({ depth, tokens }: Tokens.Heading) {
  const Level = `h${Math.min(6, depth)}` as "h3";
  return <Level dir="auto">{renderTokens(tokens)}</Level>;
}

function list({ ordered, start, items }: Tokens.List) {
  const rows = items.map((item) => <li key={item.raw}>{renderTokens(item.tokens)}</li>);
  return ordered ? <ol start={start === "" ? 1 : start}>{rows}</ol> : <ul>{rows}</ul>;
}

function table({ header, rows }: Tokens.Table) {
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll it
    <div class="scroll" tabIndex={0}>
      <table>
        {header.some((cell) => cell.text !== "") && (
          <thead>
            <tr>
              {header.map((cell) =>
                cell.text === "" ? <td key={cell.text} /> : <th key={cell.text}>{renderTokens(cell.tokens)}</th>,
              )}
            </tr>
          </thead>
        )}
        <tbody>
          {rows.map((row) => (
            <tr key={row.map((cell) => cell.text).join()}>
              {row.map((cell) => (
                <td key={cell.text}>{renderTokens(cell.tokens)}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

function link({ href, title, text, tokens }: Tokens.Link) {
  // A picture that is a link cannot be a button too.
  const inside = tokens.map((one) =>
    one.type === "image" ? image(one as Tokens.Image, Picture) : renderToken(one as MarkedToken),
  );
  const file = fileKeyOf(href);
  if (file !== null) {
    return (
      <MarkdownFileLink of={file} note={title} name={decodeEntities(text)}>
        {inside}
      </MarkdownFileLink>
    );
  }
  const address = safeHref(href);
  return address === null ? (
    <span>{inside}</span>
  ) : (
    <a href={address} rel="nofollow noopener">
      {inside}
    </a>
  );
}

/** Shows only pictures from this platform: external ones would let third parties track readers. */
function image({ href, text }: Tokens.Image, Component = MarkdownPicture) {
  const key = fileKeyOf(href);
  return key ? <Component of={key} alt={decodeEntities(text)} /> : <span>{decodeEntities(text)}</span>;
}

const SAFE = new Set(["http:", "https:", "mailto:"]);

/** Returns the URL if it is http, https or mailto; null for all others, such as `javascript:`. */
export function safeHref(href: string): string | null {
  try {
    return SAFE.has(new URL(href, "https://here.invalid").protocol) ? href : null;
  } catch {
    return null;
  }
}

const NAMED: Record<string, string> = { amp: "&", lt: "<", gt: ">", quot: '"', nbsp: "\u00a0" };

/** Decodes the HTML entities that Markdown allows, such as `&amp;`. */
export function decodeEntities(text: string): string {
  return text.replace(/&(?:#(\d{1,6})|(\w+));/g, (whole, code, name) =>
    code ? String.fromCodePoint(Math.min(Number(code), 0x10ffff)) : (NAMED[name] ?? whole),
  );
}

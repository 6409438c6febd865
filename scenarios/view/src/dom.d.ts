// The types of page/dom.js, which the browser loads beside panels.js.

export type Child = Node | string | number | false | null | undefined | Child[];
type Attributes = Record<string, string | number | boolean | undefined>;

export function el(tag: `svg:${string}`, attributes?: Attributes, ...children: Child[]): SVGElement;
export function el<Tag extends keyof HTMLElementTagNameMap>(tag: Tag, attributes?: Attributes, ...children: Child[]): HTMLElementTagNameMap[Tag];
export function table(caption: string, columns: [title: string, className?: string][], rows: { cells: Child[]; current?: boolean }[]): HTMLTableElement;
export function fold(key: string, open: boolean, summary: Child, ...children: Child[]): HTMLDetailsElement;
export function $<Element extends HTMLElement = HTMLElement>(id: string): Element;
export function count(n: number): string;
export function plural(n: number, one: string, many?: string): string;
export function seconds(ns: number): string;
export function instant(ns: number): string;
export function hosts(ranges: string): Set<number>;
export function fragment(moment: { at?: number; host?: number; event?: string }): string;
export function ask<Response>(path: string, parameters?: Record<string, string | number | undefined>, signal?: AbortSignal): Promise<Response>;

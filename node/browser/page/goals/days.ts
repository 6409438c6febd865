// The page's calendar: day 0 is 1 January 1970. A finish or a deadline is exclusive, so users see the day before it.
import { useEffect, useState } from "preact/hooks";

const dayMs = 86_400_000;

/** The node's last day. */
export const maxDay = 1_000_000;

/** Returns the day of the user's own time zone. */
function currentDay(): number {
  const now = new Date();
  return Math.min(Math.max(Date.UTC(now.getFullYear(), now.getMonth(), now.getDate()) / dayMs, 0), maxDay);
}

export function useToday(): number {
  const [today, setToday] = useState(currentDay);
  useEffect(() => {
    const timer = setInterval(() => setToday(currentDay()), 60_000);
    return () => clearInterval(timer);
  }, []);
  return today;
}

/** Returns a day as the value of a date field. */
export const toISO = (day: number): string => new Date(day * dayMs).toISOString().slice(0, 10);

export const fromISO = (text: string): number => Date.parse(text) / dayMs;

const withoutYear = new Intl.DateTimeFormat(undefined, { timeZone: "UTC", day: "numeric", month: "short" });
const withYear = new Intl.DateTimeFormat(undefined, { timeZone: "UTC", day: "numeric", month: "short", year: "numeric" });

/** Days nearer than this are written without their year. */
const nearDays = 150;

export function formatDay(day: number): string {
  const date = new Date(day * dayMs);
  if (Number.isNaN(date.getTime())) return `day ${day}`;
  return (Math.abs(day - currentDay()) < nearDays ? withoutYear : withYear).format(date);
}

/** Returns the last day before a finish or a deadline. */
export const formatEnd = (end: number): string => formatDay(end - 1);

export const formatSpan = (start: number, finish: number): string =>
  finish - start === 1 ? formatDay(start) : `${formatDay(start)} – ${formatEnd(finish)}`;

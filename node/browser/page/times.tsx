// Times as the page shows them. They come from their authors' clocks, which may say anything.

export type Time = number | bigint;

export const hourMs = 3_600_000;
export const dayMs = 24 * hourMs;

// Making a format is slow, so each is made once, and only when it is needed.
function formatter(options: Intl.DateTimeFormatOptions): (date: Date) => string {
  let format: Intl.DateTimeFormat | undefined;
  return (date) => {
    format ??= new Intl.DateTimeFormat(undefined, options);
    return format.format(date);
  };
}

const timeOfDay = formatter({ timeStyle: "short" });
const shortDate = formatter({ dateStyle: "medium" });
const longDate = formatter({ dateStyle: "full" });
const dateAndTime = formatter({ dateStyle: "medium", timeStyle: "short" });

/** Returns nothing for a time that is absent, or that no date can hold. */
export function dateOf(time: Time | undefined): Date | undefined {
  const date = new Date(Number(time));
  return Number.isNaN(date.getTime()) ? undefined : date;
}

export const isSameDay = (a: Date, b: Date): boolean => a.toDateString() === b.toDateString();

export function dayName(date: Date): string {
  const day = new Date();
  if (isSameDay(date, day)) return "Today";
  day.setDate(day.getDate() - 1);
  return isSameDay(date, day) ? "Yesterday" : longDate(date);
}

/** Returns the date and the time of an end. */
export function moment(time: Time): string {
  const date = dateOf(time);
  return date ? dateAndTime(date) : "the far future";
}

/** The time of day, or the date if it is not today's. `dated` says that the date is shown elsewhere. */
export function When({ time, dated = false }: { time: Time | undefined; dated?: boolean }) {
  const date = dateOf(time);
  if (!date) return null;
  return (
    <time dateTime={date.toISOString()} title={dateAndTime(date)}>
      {dated || isSameDay(date, new Date()) ? timeOfDay(date) : shortDate(date)}
    </time>
  );
}

const minuteMs = 60_000;

/** How long ago a time of this browser's clock was. */
export function Ago({ time }: { time: number }) {
  const age = Date.now() - time;
  const [unit, unitMs] = age < hourMs ? ["minute", minuteMs] : age < dayMs ? ["hour", hourMs] : ["day", dayMs];
  const n = Math.floor(age / unitMs);
  return (
    <time dateTime={new Date(time).toISOString()} title={moment(time)}>
      {n < 1 ? "just now" : `${n} ${unit}${n === 1 ? "" : "s"} ago`}
    </time>
  );
}

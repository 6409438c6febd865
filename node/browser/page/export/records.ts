// The plans and the courses of an archive. Each function returns its part of the index.
import { hex } from "../bytes.ts";
import { toISO } from "../goals/days.ts";
import type {} from "../goals/views.ts";
import { sourcesOf } from "../learn/excerpt.ts";
import { manages } from "../learn/teaching.ts";
import { type Course, type Lesson, limit, type Submission } from "../learn/views.ts";
import { readView } from "../read.ts";
import type { Space } from "../state.ts";
import { dayMs } from "../times.tsx";
import type { Archive } from "./archive.ts";
import { bold, type Content, fileLink, heading, list, paragraph, quote, table } from "./content.ts";

/** The node's deadlines are the first day that is too late. */
const deadlineOf = (day: number) => (day === 0 ? "" : toISO(day - 1));

export async function addPlans({ client, nameOf }: Space, archive: Archive): Promise<Content[]> {
  const today = Math.floor(Date.now() / dayMs);
  const plan = await readView(client, "view_goals", { today, limit });
  const cards = (await readView(client, "view_kanban", { limit }))?.columns.flatMap(({ cards }) => cards) ?? [];
  const edges = (await readView(client, "view_dependencies", { limit }))?.edges ?? [];
  if (!plan) return [];
  if (plan.tasks > cards.length || plan.goals.length >= limit) archive.missing.push(`Any goals beyond ${limit}, and tasks beyond ${limit} in a column`);

  const blocks = [heading(1, "Goals and tasks")];
  for (const { goal, title, progress } of plan.goals) {
    const milestones = (await readView(client, "view_progress", { goal, today, limit }))?.milestones ?? [];
    const rows = [{ title, progress }, ...milestones].map(({ title, progress }) => [title, `${progress.done} of ${progress.tasks}`, deadlineOf(progress.deadline)]);
    blocks.push(heading(2, title), ...table(["Goal and milestones", "Tasks done", "Deadline"], rows));
  }
  const titles = new Map(cards.map(({ task, title }) => [hex(task), title]));
  const needs = (task: Uint8Array) => edges.filter((edge) => hex(edge.task) === hex(task)).map(({ depends_on }) => titles.get(hex(depends_on)) ?? "").join("; ");
  const tasks = cards.map(({ task, title, status, part_of, owner, assignee, deadline, estimate, spent }) => [
    title, status, part_of?.title ?? "", assignee ? nameOf(assignee) : (owner?.title ?? ""), deadlineOf(deadline), `${spent} of ${estimate}`, needs(task),
  ]);
  blocks.push(heading(2, "Tasks"), ...table(["Task", "Status", "Part of", "Assigned to", "Deadline", "Days spent", "Depends on"], tasks));
  blocks.push(heading(2, "Events"), ...table(["Event", "Day", "Status"], plan.events.map(({ title, start, status }) => [title, start ? toISO(start) : "", status])));
  archive.addPage("goals", "Goals and tasks", blocks);
  return [heading(2, "Goals"), paragraph(fileLink("Goals and tasks", "goals.html"))];
}

/** It has the answers of `learners`. */
async function lessonBlocks({ client, nameOf }: Space, lesson: Lesson, learners: Uint8Array[]): Promise<Content[]> {
  const submissions: Submission[] = [];
  for (const learner of lesson.assignments.length > 0 ? learners : []) {
    submissions.push(...((await readView(client, "view_lesson", { lesson: lesson.lesson, learner, limit }))?.submissions ?? []));
  }
  const answer = ({ learner, answer, score, feedback }: Submission) =>
    quote(paragraph(bold(nameOf(learner)), `\n${answer}`), ...(score === null ? [] : [paragraph(`Score ${score}${feedback && `: ${feedback}`}`)]));
  return [
    heading(3, lesson.title),
    ...sourcesOf(lesson).map(({ title }) => paragraph(`Text, among the documents: ${title}`)),
    ...lesson.assignments.flatMap(({ assignment, title }) => [
      paragraph(bold("Assignment:"), ` ${title}`),
      ...submissions.filter((submission) => hex(submission.assignment) === hex(assignment)).map(answer),
    ]),
  ];
}

async function addCourse(space: Space, archive: Archive, { course, title, teacher }: Course): Promise<Content> {
  const { client, isMe, nameOf } = space;
  const gradebook = isMe(teacher) || manages(space, { teacher }) ? await readView(client, "view_gradebook", { course, limit }) : undefined;
  const learners = gradebook?.learners.map(({ learner }) => learner) ?? [space.me];
  const blocks = [heading(1, title), paragraph(`Taught by ${nameOf(teacher)}`)];
  for (const module of (await readView(client, "view_course", { course }))?.modules ?? []) {
    blocks.push(heading(2, module.title));
    for (const lesson of module.lessons) blocks.push(...(await lessonBlocks(space, lesson, learners)));
  }
  const standings = gradebook?.learners.map(({ learner, standing }) => [nameOf(learner), `${standing.percent} %`, String(standing.average ?? "")]);
  blocks.push(...table(["Learner", "Completed", "Average score"], standings ?? []));
  const folder = archive.reserve("courses", title);
  archive.addPage(`${folder}/course`, title, blocks);
  return paragraph(fileLink(title, `${folder}/course.html`));
}

export async function addCourses(space: Space, archive: Archive): Promise<Content[]> {
  const links = [];
  for (const course of (await readView(space.client, "view_courses", { limit }))?.courses ?? []) {
    links.push(await archive.attempt(`The course ${course.title}`, () => addCourse(space, archive, course)));
  }
  return links.length === 0 ? [] : [heading(2, "Courses"), ...list(links.filter((link) => link !== undefined))];
}

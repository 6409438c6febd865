// Ann teaches a course that an agent makes from a document, and Bob takes it. The Go test checks the recordings.
import assert from 'node:assert/strict';
import {annAndBob, becomes, choose, field, fill, focused, inspect, keepRecordings, makeGuest, markup, screen} from './forms.mjs';
import {test} from './harness.mjs';

const question = 'Why does dough rise?';

const text = user => user.role('article', 'Lesson text').locator('.prose > *').allTextContents();
const nextStep = (user, advice) => user.role('group', 'Next step').getByText(advice).waitFor();
const lessons = (user, module) => user.role('region', module).getByRole('link').allTextContents();
const follow = (user, name) => user.page.locator('.pane').getByRole('link', {name, exact: true}).click();

/** Imports an HTML file, and has the agent make a course of it. */
async function makeCourse(user, title, html) {
  await user.go('Import');
  await user.page.getByLabel('Files to import').setInputFiles({name: `${title}.html`, mimeType: 'text/html', buffer: Buffer.from(`<html>${html}</html>`)});
  await user.role('list', 'Imports').getByRole('listitem').filter({hasText: title}).getByRole('link', {name: 'Open'}).waitFor();
  await user.go('Learn');
  await choose(user.page, 'Document', title);
  await user.press('Make the course');
  await user.role('group', 'Your progress').waitFor();
}

async function prepareCourse(ann, bob) {
  await bob.go('Learn');
  await bob.heading('No courses yet');
  await inspect(bob, 'learn-empty');
  await makeCourse(ann, 'Bread', `
    <h1>Ingredients</h1><p>Bread needs little.</p>
    <h2>Flour</h2><p>Use <b>strong</b> flour.</p><h3>Wheat</h3><p>It is the usual one.</p><h3>Rye</h3><ul><li>It has less gluten.</li></ul>
    <h2>Yeast</h2><p>Yeast makes gas. ${markup.replace('<', '&lt;')}</p>
    <h1>Baking</h1><p>Heat the oven.</p><h1>References</h1><p>None.</p>`);
  await becomes('the lessons are there', () => lessons(ann, 'Ingredients'), ['Ingredients', 'Flour', 'Yeast']);

  await screen(ann, 'Edit');
  const baking = ann.role('region', 'Baking');
  await fill(baking, 'New lesson', 'Shaping');
  await ann.press('Move Shaping up');
  await becomes('Shaping is first', () => lessons(ann, 'Baking'), ['Shaping', 'Baking']);
  assert.equal(await focused(ann), 'Move Shaping up');
  await fill(baking, 'New lesson', 'Cooling');
  await becomes('a new lesson is last', () => lessons(ann, 'Baking'), ['Shaping', 'Baking', 'Cooling']);
  await inspect(ann, 'learn-course-editor');
  await ann.press('Delete Cooling');
  await ann.role('button', 'Delete Ingredients').first().click();
  await ann.page.getByRole('alert').getByText('delete its lessons first').waitFor();
  await ann.press('Dismiss');

  await follow(ann, 'Shaping');
  await field(ann.page, 'Optional').check();
  await fill(ann.page, 'Minutes', '15');
  await ann.press('Write it in a new document');
  await ann.page.locator('[contenteditable=true]').waitFor();
  await ann.type('Fold it twice.');
  await ann.page.goBack();
  await choose(ann.page, 'Document', 'Bread');
  await choose(ann.page, 'Section', 'Rye');
  await ann.press('Add the text');
  await follow(ann, 'Back to Bread');

  await follow(ann, 'Ingredients');
  await choose(ann.page, 'New prerequisite', 'Yeast');
  await ann.press('Add the prerequisite');
  await ann.page.getByRole('alert').getByText('“Yeast” already comes after “Flour”, which comes after “Ingredients”').waitFor();
  await follow(ann, 'Back to Bread');
  await follow(ann, 'Yeast');
  await ann.enter('New assignment', question);
  await fill(ann.page, 'Pass mark', '70');
  await choose(ann.page, 'New prerequisite', 'Ingredients');
  await ann.press('Add the prerequisite');
  await ann.role('button', 'Remove the prerequisite Ingredients').waitFor();
  await inspect(ann, 'learn-lesson-editor');
  await follow(ann, 'Back to Bread');
  await screen(ann, 'Learners');
}

async function study(ann, bob) {
  await inspect(bob, 'learn-catalog');
  await follow(bob, 'Start the course');
  await becomes('the lesson ends at the next', () => text(bob), ['Ingredients', 'Bread needs little.']);
  await follow(bob, 'Next: Flour');
  await bob.page.getByText('To unlock this lesson').waitFor();
  await becomes('the lesson has its subsection', () => text(bob), ['Flour', 'Use strong flour.', 'Wheat', 'It is the usual one.']);
  assert.equal(await bob.role('button', 'Mark as studied').count(), 0);
  await inspect(bob, 'learn-locked');
  await follow(bob, 'Ingredients');
  for (const next of ['Flour', 'Yeast']) {
    await bob.press('Mark as studied');
    await nextStep(bob, `Study “${next}”`);
    await follow(bob, 'Continue');
    await becomes('the focus is on the new lesson', () => focused(bob), next);
  }
  await ann.role('region', 'Learners').getByText('2 of 4 lessons complete').waitFor();
  await becomes('markup is text', () => text(bob), ['Yeast', `Yeast makes gas. ${markup}`]);
}

async function grade(ann, score, feedback) {
  await field(ann.page, 'Feedback').fill(feedback);
  await fill(ann.page, 'Score, 0 to 100', score);
}

async function assignment(ann, bob) {
  await bob.press('Mark as studied');
  await nextStep(bob, `Answer “${question}”`);
  await field(bob.page, 'Your answer').fill('я'.repeat(1001));
  await bob.page.getByRole('alert').getByText('This is too long').waitFor();
  await field(bob.page, 'Your answer').fill(`Magic ${markup}`);
  await bob.press('Submit the answer');
  await nextStep(bob, 'Wait for the teacher');
  await ann.role('region', 'Answer of Bob').getByText(`Magic ${markup}`).waitFor();
  await inspect(ann, 'learn-grading');
  await grade(ann, '20', 'Think of the gas.');
  await nextStep(bob, 'Read “Yeast” once more');
  await bob.page.getByText('Score 20: Think of the gas.').waitFor();
  await inspect(bob, 'learn-lesson');

  await field(bob.page, 'Your new answer').fill('Gluten holds the gas of the yeast.');
  await bob.press('Submit the answer');
  await grade(ann, '60', 'Nearly.');
  await nextStep(bob, `Try “${question}” again`);
  await ann.press('Bob');
  await ann.page.getByText('Score 60: Nearly.').waitFor();
  await ann.role('button', 'Change the grade').last().click();
  await grade(ann, '90', 'Right after all.');
  await ann.page.getByText('Score 90: Right after all.').waitFor();
  await inspect(ann, 'learn-learners');
  await nextStep(bob, 'Study “Baking”');
}

async function finish(ann, bob) {
  await follow(bob, 'Back to Bread');
  await bob.role('group', 'Your progress').getByText('75%').waitFor();
  await inspect(bob, 'learn-course');
  await follow(bob, 'Shaping');
  await becomes('a lesson has a document and a section', () => text(bob), ['Fold it twice.', 'Rye', 'It has less gluten.']);
  await follow(bob, 'Next: Baking');
  await becomes('the references are left out', () => text(bob), ['Baking', 'Heat the oven.']);
  await bob.press('Mark as studied');
  await nextStep(bob, 'You have completed this course');
  await ann.role('region', 'Learners').getByText('Completed the course').waitFor();
  await screen(ann, 'Edit');
  await fill(ann.page, 'Share of the required lessons that completes it, %', '80');
  await screen(ann, 'Lessons');
  await screen(ann, 'Edit');
  await becomes('the share is kept', () => field(ann.page, 'Share of the required lessons that completes it, %').inputValue(), '80');
}

/** A learner's link to a document does not become a part of the lesson that the learner has open. */
async function linkOwnText(bob) {
  await bob.page.evaluate(async () => {
    const from = Uint8Array.fromHex(location.hash.match(/[0-9a-f]{66}/)[0]);
    const {body} = await globalThis.lgos.write('create_document', {title: 'My own theory'});
    await globalThis.lgos.write('add_link', {from, to: Uint8Array.of(...body.op, 0), label: 'source'});
  });
  await bob.page.locator('.pane').getByRole('link', {name: 'My own theory'}).waitFor();
  assert.equal(await bob.role('article', 'Lesson text').count(), 1, "a learner's text is shown as the lesson's");
}

/** A heading that was typed, and so was a paragraph first, begins a lesson. Its text follows the document's edits. */
async function typedHeadings(ann, bob) {
  await ann.go('Documents');
  await ann.enter('New document', 'Cakes');
  await becomes('the new document is open', () => ann.role('textbox', 'Document title').inputValue(), 'Cakes');
  await ann.page.locator('[contenteditable=true]').waitFor();
  for (const [heading, body] of [['Sponge', 'Beat the eggs.'], ['Icing', 'Sift the sugar.']]) {
    await ann.type(heading);
    await ann.press('Heading 1');
    await ann.page.keyboard.press('Enter');
    await ann.type(body);
    if (heading === 'Sponge') await ann.page.keyboard.press('Enter');
  }
  await bob.go('Learn');
  await ann.go('Learn');
  await choose(ann.page, 'Document', 'Cakes');
  await ann.press('Make the course');
  await follow(bob, 'Start the course');
  await becomes('the first section is shown', () => text(bob), ['Sponge', 'Beat the eggs.']);
  await linkOwnText(bob);
  await follow(bob, 'Next: Icing');
  await follow(ann, 'Cakes');
  await ann.page.locator('[contenteditable=true]').waitFor();
  await ann.type(' Twice.');
  await becomes('the lesson follows the edit', () => text(bob), ['Icing', 'Sift the sugar. Twice.']);

  const buffer = await ann.page.screenshot({clip: {x: 0, y: 0, width: 200, height: 100}});
  const [chooser] = await Promise.all([ann.page.waitForEvent('filechooser'), ann.press('Insert image')]);
  await chooser.setFiles({name: 'cake.png', mimeType: 'image/png', buffer});
  await becomes('the lesson has the image', () => bob.role('img', 'cake').evaluate(image => image.naturalWidth), 200);
}

/** A document with more sections than a course can have lessons loses none of them. */
async function joinedSections(ann) {
  const numbers = Array.from({length: 25}, (_, i) => i + 1);
  await makeCourse(ann, 'Long', numbers.map(n => `<h1>Step ${n}</h1><p>${n > 2 ? 'A much longer text' : 'Short'} ${n}</p>`).join(''));
  await follow(ann, 'Start the course');
  await becomes('two sections are one lesson', () => text(ann), ['Step 1', 'Short 1', 'Step 2', 'Short 2']);
}

/** Bob builds a course by hand, with a prerequisite in one of Ann's. */
async function ownCourse(ann, bob) {
  await bob.enter('New course', 'Pies');
  await bob.enter('New module', 'Crusts');
  await bob.enter('New lesson', 'Butter');
  await follow(bob, 'Butter');
  await choose(bob.page, 'From the course', 'Cakes');
  await choose(bob.page, 'New prerequisite', 'Icing');
  await bob.press('Add the prerequisite');
  await ann.role('navigation', 'Courses').getByRole('link', {name: 'Pies'}).click();
  await nextStep(ann, 'Study “Sponge”');
  assert.equal(await ann.role('group', 'Screens').count(), 0, "an admin can edit another user's course");
  await screen(bob, 'Read');
  await follow(bob, 'Icing');
  await bob.role('article', 'Lesson text').waitFor();
}

async function guest(ann, bob) {
  await makeGuest(ann, 'Bob');
  await bob.role('region', 'Your progress').waitFor({state: 'detached'});
  assert.deepEqual(await bob.page.locator('.pane button').evaluateAll(all => all.map(({title}) => title)), ['Copy link']);
  await ann.go('Learn');
  await follow(ann, 'Cakes');
  await ann.press('Delete course');
  await bob.heading('Choose a course');
}

await test(async () => {
  const users = await annAndBob();
  for (const step of [prepareCourse, study, assignment, finish, typedHeadings, joinedSections, ownCourse, guest]) await step(...users);
  await keepRecordings(users);
});

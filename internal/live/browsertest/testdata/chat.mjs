// Chat through a tab's Client, for tests that are not about the page. Channels are named by the id in hexadecimal.

export const createChannel = (page, name) => page.evaluate(async name => {
  const {body, durable} = await globalThis.lgos.write('create_channel', {name});
  await durable;
  return body.op.toHex() + '00'; // the operation's first element
}, name);

/** Sends a message, and waits until it is durable. */
export const send = (page, channel, text) => page.evaluate(async ([channel, text]) => {
  await (await globalThis.lgos.write('send_message', {channel: Uint8Array.fromHex(channel), text})).durable;
}, [channel, text]);

/** Returns the texts of a channel, or null if the tab does not have the channel yet. */
export const texts = (page, channel) => page.evaluate(async channel => {
  const view = await globalThis.lgos.read('view_chat', {channel: Uint8Array.fromHex(channel)});
  return view.name === null ? null : view.messages.map(message => message.text);
}, channel);

/** Rings until the returned function is called. A browser allows sound only once the user has touched the page. */
export function ring(): () => void {
  if (!navigator.userActivation.hasBeenActive) return () => {};
  const context = new AudioContext();
  const volume = new GainNode(context, { gain: 0 });
  volume.connect(context.destination);
  for (const frequency of [440, 480]) {
    const tone = new OscillatorNode(context, { frequency });
    tone.connect(volume);
    tone.start();
  }
  // Scheduled at once, since the timers of a hidden tab are slow.
  const [rings, periodSeconds] = [20, 3];
  for (let i = 0; i < rings; i++) {
    volume.gain.setTargetAtTime(0.08, context.currentTime + i * periodSeconds, 0.02);
    volume.gain.setTargetAtTime(0, context.currentTime + i * periodSeconds + 1, 0.02);
  }
  return () => void context.close();
}

/**
 * Makes `return` also end a pending `next`. A generator alone would end only with its next value, which may never come.
 *
 * @param interrupt  makes the generator end, and may be called more than once
 */
export function interruptible<T>(
  generator: AsyncGenerator<T, void, undefined>,
  interrupt: () => void,
): AsyncGenerator<T, void, undefined> {
  const finish = generator.return.bind(generator);
  generator.return = (value) => {
    interrupt();
    return finish(value);
  };
  return generator;
}

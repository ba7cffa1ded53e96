// Some steps ask before they show. The page says whether a guess was right, but counts none.
const guesses = new Map();

export const asks = ({ question }, step) => question !== "" && !guesses.has(step);
export const skip = (step) => guesses.set(step, {});

export function showGuess(place, { choices, solution }, step, asking, chosen) {
  const guess = guesses.get(step)?.solution === solution && guesses.get(step)?.choice; // other settings can have another solution
  place.hidden = !asking && !guess;
  place.dataset.right = guess ? guess === solution : "";
  if (!asking) return place.replaceChildren(guess ? `Your guess: ${guess}. ${guess === solution ? "✓ Right." : `✕ The right answer is “${solution}”.`}` : "");
  place.replaceChildren(...choices.map((choice) => {
    const button = Object.assign(document.createElement("button"), { type: "button", textContent: choice });
    button.addEventListener("click", () => {
      guesses.set(step, { choice, solution });
      chosen();
    });
    return button;
  }));
}

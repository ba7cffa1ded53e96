// Some steps ask before they show. The page says whether a guess was right, but counts none.
export function showGuess(place, step, asking, kept, chosen) {
  const { choices, solution } = step;
  const guess = kept?.solution === solution && kept?.choice; // other settings can have another solution
  place.hidden = !asking && !guess;
  place.dataset.right = guess ? guess === solution : "";
  if (!asking) return place.replaceChildren(guess ? `Your guess: ${guess}. ${guess === solution ? "✓ Right." : `✕ The right answer is “${solution}”.`}` : "");
  place.replaceChildren(...choices.map((choice) => {
    const button = Object.assign(document.createElement("button"), { type: "button", textContent: choice });
    button.addEventListener("click", () => chosen(choice));
    return button;
  }));
}
